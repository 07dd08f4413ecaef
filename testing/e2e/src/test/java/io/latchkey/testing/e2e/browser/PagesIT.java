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

/** Accessibility, layout and escaping of every page, and the admin key prompt. */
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

    /** Runs the full check in one theme, and only the contrast check in the other. */
    private void check(
            AccessibilityCheck accessibility, String page, String language, String theme, String otherTheme) {
        setTheme(theme);
        accessibility.check(
                page + ", " + language + ", " + theme, "page-" + PAGES.indexOf(page) + "-" + language + "-" + theme);
        setTheme(otherTheme);
        accessibility.checkContrast(page + ", " + language + ", " + otherTheme);
    }

    @Test
    void english_pages_pass_axe_and_do_not_overflow_in_either_theme() throws Exception {
        checkPages("en", "Home", "light", "dark");
    }

    @Test
    @Tag("long")
    void chinese_pages_pass_axe_and_do_not_overflow_in_either_theme() throws Exception {
        checkPages("zh", "首页", "dark", "light");
    }

    private void checkPages(String language, String home, String theme, String otherTheme) throws Exception {
        others.publish("orders", "pool.properties", "# large enough\nmax=10\n");
        others.publish("orders", "pool.properties", "# larger\nmax=20\n");
        open("home");
        setLanguage(language, home);
        AccessibilityCheck accessibility = new AccessibilityCheck(browser);
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease lease = client.lock("a").acquire()) {
            for (String page : PAGES) {
                browser.run("location.hash = '#/' + args[0];", page);
                browser.see("h1");
                browser.awaitAbsent("main .skeleton", "");
                if (page.endsWith("properties")) {
                    browser.click("#tab-history");
                    browser.seeDiff("max=10", "max=20");
                }
                check(accessibility, page, language, theme, otherTheme);
            }
            lease.ensureValid();
        }
        setLanguage("en", "Home");
        setTheme("auto");
    }

    @Test
    @Tag("long")
    void dialogs_have_sufficient_contrast_in_both_themes() throws Exception {
        others.publish("asked", "a.json", "{}");
        for (String theme : List.of("light", "dark")) {
            open("home");
            setTheme(theme);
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
                new AccessibilityCheck(browser).checkContrast(place + ", " + theme);
            }
        }
        open("home");
        setTheme("auto");
    }

    @Test
    void user_input_is_escaped_on_every_page() throws Exception {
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
                browser.awaitAbsent("main .skeleton", "");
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
    @Tag("long")
    void rapid_navigation_leaks_no_listeners() throws Exception {
        others.publish("orders", "visited", "1");
        String[] pages = {"#/home", "#/config/orders/visited", "#/locks", "#/config/orders"};
        open("home");
        double before = listenersAfter(pages, 2);
        // uPlot may retain its last chart; one leaked listener per page would add over 20
        assertThat(listenersAfter(pages, 5)).as("after 300 more visits").isLessThan(before + 10);
    }

    /** Always counts on the same page in the same state, because the browser retains fields of the previous page. */
    private double listenersAfter(String[] pages, int rounds) {
        for (int round = 0; round < rounds; round++) {
            browser.navigateRapidly(pages);
        }
        browser.run("location.hash = '#/locks'");
        browser.await("return document.title.startsWith('Locks') && !document.querySelector('main .skeleton')");
        browser.run("location.hash = '#/home'");
        browser.await("return document.querySelectorAll('.chart canvas').length === 3"
                + " && document.querySelector('#timeline li') !== null");
        return browser.listeners();
    }

    @Test
    void a_truncated_url_shows_the_not_found_page() {
        open("config/%E0%A4%A");
        browser.see("h1", "Page not found");
        browser.click("main a");
        browser.see("h1", "up to date");
    }

    @Test
    void the_editor_loads_on_demand_and_the_chart_fits_its_panel() throws Exception {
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
    void a_range_selected_in_a_chart_filters_the_activity_feed() throws Exception {
        others.publish("orders", "just-now", "1");
        open("home");
        browser.see("#timeline", "just-now");
        // The field shows whole minutes, and the ten-minute chart advances, so the selection starts well inside it.
        browser.drag(".chart .u-over", 40, 70);
        browser.awaitAbsent("#timeline", "just-now");
        String span = "return document.querySelector('#span [name=%s]').value";
        Object from = browser.run(span.formatted("from"));
        browser.screenshot("span");
        browser.click("#whole");
        browser.see("#timeline", "just-now");
        assertThat(browser.run(span.formatted("from"))).isNotEqualTo(from);
    }

    @Test
    void a_range_before_the_server_started_shows_no_activity_or_metrics() throws Exception {
        long now = System.currentTimeMillis();
        open("home?span=" + (now - 7_200_000) + "-" + (now - 3_600_000));
        browser.see("#timeline", "No activity in this time range");
        browser.awaitAbsent(".heading .num", ""); // the charts do not show current values either
    }

    /** @param id must not be a member, because the dialog does not change an existing member's address */
    private void addObserver(int id) {
        browser.click(".heading button");
        browser.fill("dialog input[name=serverId]", String.valueOf(id));
        browser.fill("dialog input[name=address]", "127.0.0.1:" + id);
        browser.choose("dialog select", "OBSERVER");
        browser.click("dialog button.primary");
    }

    @Test
    void the_admin_key_is_prompted_for_until_it_is_correct_and_then_reused() throws Exception {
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
            browser.awaitAbsent("dialog h2", "Admin key required");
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
    @Tag("long")
    void the_admin_key_prompt_is_translated_and_returns_after_a_reload() throws IOException {
        open("home");
        setTheme("dark");
        setLanguage("zh", "首页");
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
        setLanguage("en", "Home");
        setTheme("auto");
    }
}
