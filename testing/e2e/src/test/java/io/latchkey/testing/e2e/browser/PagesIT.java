package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import io.latchkey.testing.e2e.TolerantClients;
import io.latchkey.testing.e2e.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Each page can be used by everybody, on any screen, and loads what it needs. */
@Tag("e2e")
class PagesIT extends BrowserTestBase {
    private static final String FIELD = "dialog input[type=password]";
    private static final List<String> PAGES = List.of(
            "cluster",
            "config/orders",
            "config/orders?tab=releases",
            "config/orders?tab=drafts",
            "config/orders?tab=clients",
            "config/orders?tab=compare",
            "config/orders?tab=deleted",
            "config/orders/pool.properties?tab=delivery",
            "config/orders/pool.properties",
            "locks",
            "locks/%2Flocks%2Fa",
            "sessions",
            "tree",
            "x%");

    PagesIT() {
        super(1, "");
    }

    /** The page in both themes, of which the second changes colours alone. */
    private void check(AccessibilityCheck looks, String page, String language, String theme, String otherTheme) {
        wear(theme);
        looks.check(
                page + ", " + language + ", " + theme, "page-" + PAGES.indexOf(page) + "-" + language + "-" + theme);
        wear(otherTheme);
        looks.checkColours(page + ", " + language + ", " + otherTheme);
    }

    @Test
    void axe_finds_nothing_in_any_theme_and_language_and_nothing_scrolls_sideways() throws Exception {
        others.publish("orders", "pool.properties", "# large enough\nmax=10\n");
        others.publish("orders", "pool.properties", "# larger\nmax=20\n");
        open("home");
        AccessibilityCheck looks = new AccessibilityCheck(browser);
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease lease = client.lock("a").acquire()) {
            for (String page : PAGES) {
                browser.run("location.hash = '#/' + args[0];", page);
                browser.see("h1");
                browser.seeNoMore("main .skeleton", "");
                if (page.endsWith("properties")) {
                    browser.click("#tab-history");
                    browser.seeDiff("max=10", "max=20");
                }
                speak("en", "Home");
                check(looks, page, "en", "light", "dark");
                speak("zh", "首页");
                check(looks, page, "zh", "dark", "light");
            }
            lease.ensureValid();
        }
        speak("en", "Home");
        wear("auto");
    }

    @Test
    void axe_finds_nothing_in_dialogs() throws Exception {
        others.publish("asked", "a.json", "{}");
        for (String theme : List.of("light", "dark")) {
            open("home");
            wear(theme);
            for (String place : List.of(
                    "home #first-user",
                    "home .heading button",
                    "config/asked #new-key-here",
                    "config/asked #new-namespace",
                    "config/asked #import",
                    "config/asked/a.json #publish-some")) {
                open(place.substring(0, place.indexOf(' ')));
                if (place.endsWith("some")) {
                    browser.write("[]");
                }
                browser.click(place.substring(place.indexOf(' ') + 1));
                browser.see("dialog h2");
                new AccessibilityCheck(browser).checkColours(place + ", " + theme);
            }
        }
        open("home");
        wear("auto");
    }

    /** With the answers of the API. The editor comes when somebody touches the page. */
    @Test
    void a_page_is_light() throws Exception {
        others.publish("orders", "light", "1".getBytes(StandardCharsets.UTF_8), "王小明", "上线");
        // one that was here before loads beforehand what it needed then, as the whole Chinese font
        try (Browser newcomer = new Browser()) {
            for (String page : List.of(
                    "home",
                    "config/orders",
                    "config/orders?tab=compare",
                    "config/orders/light",
                    "config/orders/light?tab=history",
                    "locks",
                    "sessions",
                    "tree")) {
                newcomer.look(address(1, page));
                newcomer.see("h1");
                newcomer.seeNoMore("main .skeleton", "");
                AccessibilityCheck.checkWeight(newcomer, page, 0);
            }
        }
    }

    @Test
    void what_people_write_is_text_on_every_page() throws Exception {
        String mark = "<img src=x onerror=document.title='hit'>";
        others.publish(mark, mark, mark.getBytes(StandardCharsets.UTF_8), mark, mark);
        others.publish(mark, mark, "2".getBytes(StandardCharsets.UTF_8), mark, mark);
        String key = "config/" + ConcurrentEditor.encoded(mark) + "/" + ConcurrentEditor.encoded(mark);
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease lease = client.lock(mark).acquire()) {
            for (String page : List.of(
                    "home",
                    "config/" + ConcurrentEditor.encoded(mark),
                    "config/" + ConcurrentEditor.encoded(mark) + "?tab=releases",
                    key,
                    key + "?tab=history",
                    "locks",
                    "sessions",
                    "tree?path=/locks")) {
                open(page);
                browser.see("main", mark);
                browser.seeNoMore("main .skeleton", "");
                assertThat(browser.run("return [document.querySelectorAll('img[src=x]').length, document.title];"))
                        .as(page)
                        .asString()
                        .startsWith("[0, ")
                        .doesNotContain("[0, hit");
            }
            open("home");
            browser.see("h1", "up to date");
            browser.press("/");
            browser.fill("dialog input", "onerror");
            browser.see("[role=option]", mark);
            assertThat(lease.isValid()).isTrue();
        }
    }

    @Test
    void quick_visits_leave_no_listeners_behind() throws Exception {
        others.publish("orders", "visited", "1");
        String[] pages = {"#/home", "#/config/orders/visited", "#/locks", "#/config/orders"};
        open("home");
        double before = listenersAfter(pages, 2);
        // uPlot may keep what its last chart had; one listener that a page leaves behind made 23 more
        assertThat(listenersAfter(pages, 5)).as("after 300 more visits").isLessThan(before + 10);
    }

    /** Counts them on the same page in the same state each time. The browser itself keeps fields of the page before. */
    private double listenersAfter(String[] pages, int rounds) {
        for (int round = 0; round < rounds; round++) {
            browser.hurryThrough(pages);
        }
        browser.run("location.hash = '#/locks'");
        browser.await("return document.title.startsWith('Locks') && !document.querySelector('main .skeleton')");
        browser.run("location.hash = '#/home'");
        browser.await("return document.querySelectorAll('.chart canvas').length === 3"
                + " && document.querySelector('#timeline li') !== null");
        return browser.listeners();
    }

    @Test
    void an_address_that_was_cut_off_is_explained() {
        open("config/%E0%A4%A");
        browser.see("h1", "Page not found");
        browser.click("main a");
        browser.see("h1", "up to date");
    }

    @Test
    void the_editor_is_loaded_with_the_keys_and_the_chart_stays_in_its_panel() throws Exception {
        others.publish("orders", "size", "20");
        open("home");
        browser.see(".chart canvas");
        String loaded =
                "return performance.getEntriesByType('resource').some(e => e.name.endsWith('vendor/editor.js'))";
        assertThat(browser.run(loaded)).isEqualTo(false);
        assertThat(browser.run("const chart = document.querySelector('.chart');"
                        + "return chart.firstElementChild.offsetHeight <= chart.clientHeight"))
                .isEqualTo(true);
        go("config");
        browser.await(loaded);
    }

    @Test
    void what_is_chosen_in_a_chart_is_the_time_of_all_charts_and_of_the_list() throws Exception {
        others.publish("orders", "just-now", "1");
        open("home");
        browser.see("#timeline", "just-now");
        browser.draw(".chart .u-over", 10, 40);
        browser.seeNoMore("#timeline", "just-now");
        String span = "return document.querySelector('#span [name=%s]').value";
        Object from = browser.run(span.formatted("from"));
        browser.screenshot("span");
        browser.click("#whole");
        browser.see("#timeline", "just-now");
        assertThat(browser.run(span.formatted("from"))).isNotEqualTo(from);
    }

    @Test
    void of_a_time_before_the_server_nothing_is_told() throws Exception {
        long now = System.currentTimeMillis();
        open("home?span=" + (now - 7_200_000) + "-" + (now - 3_600_000));
        browser.see("#timeline", "No activity in this time range");
        browser.seeNoMore(".heading .num", ""); // nor do the charts tell the figures of now
    }

    /** @param id of no member: an address that is there already is not changed in passing */
    private void addObserver(int id) {
        browser.click(".heading button");
        browser.fill("dialog input[name=serverId]", String.valueOf(id));
        browser.fill("dialog input[name=address]", "127.0.0.1:" + id);
        browser.choose("dialog select", "OBSERVER");
        browser.click("dialog button.primary");
    }

    @Test
    void the_key_is_asked_for_until_it_is_right_and_then_no_more() throws Exception {
        Path keyFile = cluster.dataDir(1).resolve("admin.key");
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease lease = client.lock("a").acquire()) {
            open("locks/%2Flocks%2Fa");
            browser.click("td button.danger");
            browser.fill("dialog input[name=author]", "Ann");
            browser.fill("dialog input[name=reason]", "its host is gone");
            browser.press(Keys.ENTER);
            browser.see(FIELD);
            assertThat(browser.focusIsOn(FIELD)).isTrue();
            browser.see("dialog code", keyFile.toString());
            browser.screenshot("admin-key");

            browser.press(Keys.ESCAPE);
            browser.see("dialog .banner.bad", "Nothing was changed");
            browser.seeNoMore("dialog h2", "Admin key required");
            assertThat(browser.focusIsOn("dialog input[name=reason]")).isTrue();

            browser.press(Keys.ENTER);
            browser.see(FIELD);
            browser.press("open barley, 麦子", Keys.ENTER);
            browser.see("dialog .banner.bad", "Incorrect admin key");
            browser.screenshot("admin-key-wrong");
            assertThat(lease.isValid()).isTrue();
            browser.press(Files.readString(keyFile).strip(), Keys.ENTER);
            browser.see(".toast", "was force-released");
            assertThat(Waiting.get(lease.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
        }
        go("home");
        addObserver(7);
        browser.see(".toast", "Server 7 was added");
    }

    @Test
    void it_is_not_remembered_by_the_browser_and_asks_in_chinese_and_in_the_dark() throws IOException {
        open("home");
        wear("dark");
        speak("zh", "首页");
        addObserver(9);
        browser.see("dialog h2", "仅限管理员");
        browser.screenshot("admin-key-dark-chinese");
        browser.fill(
                FIELD, Files.readString(cluster.dataDir(1).resolve("admin.key")).strip());
        browser.press(Keys.ENTER);
        browser.see(".toast", "服务器 9 已成为成员");
        open("home");
        addObserver(8);
        browser.see(FIELD);
        browser.press(Keys.ESCAPE);
        browser.see("dialog .banner.bad", "未做任何更改");
        browser.press(Keys.ESCAPE);
        speak("en", "Home");
        wear("auto");
    }
}
