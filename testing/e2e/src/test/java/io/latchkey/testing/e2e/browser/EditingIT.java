package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.StockClients;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Several people change configuration at once, and nobody's change is lost. */
@Tag("e2e")
class EditingIT extends BrowserTestBase {
    private static final int TABS = 7;
    private static final int MANY = 2_000;

    EditingIT() {
        super(1, "");
    }

    private void publish() {
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.seeNoMore("dialog", "Publish");
    }

    @Test
    void what_is_published_while_the_dialog_is_open_is_not_overwritten() throws Exception {
        others.publish("race", "pool", "max=10\nmin=1\n");
        openKey("race", "pool");
        browser.append("name=x");
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        others.publish("race", "pool", "max=20\nmin=1\n");
        browser.see("dialog .banner", "version 2");
        browser.click("#publish-now");
        browser.see("#keep-mine");
        assertThat(others.text("race", "pool")).isEqualTo("max=20\nmin=1\n");
        browser.screenshot("conflict-merge");
        browser.click("#merge");
        browser.seeDiff("max=20", "name=x");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 3");
        assertThat(others.text("race", "pool")).isEqualTo("max=20\nmin=1\nname=x");
    }

    @Test
    void what_is_published_while_the_dialog_is_open_is_not_deleted() throws Exception {
        others.publish("race", "doomed", "one");
        openKey("race", "doomed");
        browser.click("#key-menu");
        browser.click("#delete");
        browser.fill("dialog input[name=author]", "Ann");
        others.publish("race", "doomed", "two");
        browser.see("dialog .banner", "version 2"); // the page has heard of it: now it could name that version
        browser.click("#publish-now");
        browser.see("dialog input[name=overwrite]");
        browser.see(".plan tr", "two → (none)");
        browser.see("dialog .sides", "(deleted)");
        assertThat(others.text("race", "doomed")).isEqualTo("two");
        browser.screenshot("delete-newer");
        browser.click("dialog input[name=overwrite]");
        browser.click("#publish-now");
        browser.see("main", "Not published");
        assertThat(others.has("race", "doomed")).isFalse();
    }

    @Test
    void a_server_that_does_not_answer_is_told_in_words_of_the_page() throws Exception {
        others.publish("silent", "pool", "one");
        openKey("silent", "pool");
        browser.append(" two");
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.see("#publish-now:enabled");
        browser.run("window.fetch = () => Promise.reject(new TypeError('Failed to fetch'));");
        browser.click("#publish-now");
        browser.see("dialog .banner", "is not responding");
    }

    @Test
    void a_document_gets_its_usual_form_and_one_with_errors_stays() throws Exception {
        others.publish("forms", "app.yaml", "a:   1 # why\nb:\n    - 2\n");
        openKey("forms", "app.yaml");
        browser.click("#format");
        browser.see("main .badge", "edited");
        publish();
        browser.see("main .badge", "Version 2");
        assertThat(others.text("forms", "app.yaml")).isEqualTo("a: 1 # why\nb:\n  - 2\n");
        browser.append("c: [");
        browser.click("#format");
        browser.see(".toast", "Nothing was changed");
        browser.click("#revert"); // or the page would ask whoever leaves it
    }

    @Test
    void names_and_values_are_offered_as_the_schema_has_them() throws Exception {
        others.publish("schema", "app.yaml", "server:\n  port: 80\n");
        others.describe("schema", "app.yaml", """
                {"properties": {"server": {"properties": {
                  "port": {"type": "integer"}, "level": {"enum": ["info", "warn"], "description": "How much is logged"}}}}}""");
        openKey("schema", "app.yaml");
        browser.inShadow("code-editor", "[aria-autocomplete]");
        browser.append("  le");
        assertThat(browser.inShadow("code-editor", ".cm-completionInfo").getText())
                .isEqualTo("How much is logged");
        browser.screenshot("complete");
        browser.inShadow("code-editor", "[role=option]").click();
        browser.inShadow("code-editor", "[role=option]:nth-of-type(2)").click();
        browser.seeWritten("level: warn");
    }

    @Test
    void a_deleted_key_is_found_again_and_restored() throws Exception {
        others.publish("lost", "db/url", "jdbc:one");
        openKey("lost", "db/url");
        browser.click("#key-menu");
        browser.click("#delete");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("main", "Not published");
        open("config/lost?tab=deleted");
        browser.screenshot("deleted-keys");
        browser.click("#deleted button[aria-label='Restore… db/url']");
        browser.see("dialog h2", "Restore version 1 of lost/db/url");
        browser.click("#publish-now");
        browser.see(".toast", "Published to lost");
        browser.see("main .empty", "No deleted keys");
        assertThat(others.text("lost", "db/url")).isEqualTo("jdbc:one");
    }

    @Test
    void keys_that_arrive_after_the_reader_has_left_are_not_shown_elsewhere() throws Exception {
        others.publish("slow", "late", "1");
        others.publish("quick", "here", "1");
        open("home");
        browser.see("h1");
        browser.run("""
                const real = window.fetch;
                window.late = new Promise(arrived => {
                  window.fetch = (address, options) => String(address).includes('/slow/keys?')
                    ? new Promise(answer => {
                        window.release = () => { const late = real(address); answer(late); late.then(arrived); };
                      })
                    : real(address, options);
                });
                location.hash = '#/config/slow';
                while (!window.release) await new Promise(again => setTimeout(again, 10));
                location.hash = '#/config/quick';
                """);
        browser.see("[role=treeitem]", "here");
        browser.run("window.release(); await window.late; await new Promise(requestAnimationFrame);");
        browser.see("[role=treeitem]", "here");
        browser.seeNoMore("[role=treeitem]", "late");
    }

    /** A browser opens six connections to a server, so that seven tabs with a stream each would stand still. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void any_number_of_tabs_hears_of_changes(boolean sharedWorkers) throws Exception {
        if (sharedWorkers) {
            assertEachTabHears(browser, true);
        } else {
            // each tab that is shown has a stream, and without windows all are shown
            try (Browser withWindows = Browser.withWindows()) {
                assertEachTabHears(withWindows, false);
            }
        }
    }

    private void assertEachTabHears(Browser tabs, boolean sharedWorkers) throws Exception {
        String key = "shared-" + sharedWorkers;
        others.publish("tabs", key, "before");
        for (int i = 0; i < TABS; i++) {
            tabs.openTab(address(1, "config/tabs/" + key), sharedWorkers);
            tabs.seeWritten("before");
        }
        others.publish("tabs", key, "after");
        tabs.inEachTab(() -> tabs.seeWritten("after"));
    }

    @Test
    void what_one_types_is_what_is_published() throws Exception {
        others.publish("exact", "windows", "a\r\nb\r\n");
        others.publish("exact", "mixed", "a\r\nb\nc");
        openKey("exact", "windows");
        browser.append("c" + Keys.ENTER + "d");
        publish();
        assertThat(others.text("exact", "windows")).isEqualTo("a\r\nb\r\nc\r\nd");
        openKey("exact", "mixed");
        browser.seeWritten("c");
        browser.append("d");
        publish();
        assertThat(others.text("exact", "mixed")).isEqualTo("a\r\nb\ncd");
        browser.append("typed");
        browser.click("#revert");
        assertThat(browser.written()).contains("cd").doesNotContain("typed");
    }

    @Test
    void a_byte_order_mark_stays_at_the_beginning_whatever_is_typed_there() throws Exception {
        others.publish("exact", "marked", "\uFEFFmax=1");
        openKey("exact", "marked");
        browser.prepend("# why" + Keys.ENTER);
        publish();
        browser.see("main .badge", "Version 2");
        assertThat(others.text("exact", "marked")).isEqualTo("\uFEFF# why\nmax=1");
    }

    @Test
    void what_one_types_when_a_version_is_restored_is_the_reason_and_not_the_name() throws Exception {
        others.publish("why", "pool", "1");
        others.publish("why", "pool", "2");
        open("home");
        browser.run("localStorage.setItem('latchkey.author', 'Ann')");
        openKey("why", "pool");
        browser.click("#tab-history");
        browser.click(".versions button", "Version 1");
        browser.click("#restore");
        browser.seeDiff("2", "1");
        browser.see("#publish-now:enabled");
        browser.press("too many connections", Keys.ENTER);
        browser.see("main .badge", "Version 3");
        browser.click("#tab-history");
        browser.see(".versions button", "Ann · “too many connections”");
    }

    @Test
    void a_very_long_name_hides_nothing_of_the_other_keys() throws Exception {
        others.publish("names", "x".repeat(900), "1");
        others.publish("names", "pool.max", "1");
        open("config/names");
        browser.see("#keys th", "pool.max");
        browser.screenshot("long-name");
        assertThat(browser.run("""
                return [...document.querySelectorAll('#keys thead th')].every(th => th.getBoundingClientRect().right <= innerWidth)
                  && document.querySelector('#keys').offsetHeight < 200;""")).isEqualTo(true);
    }

    @Test
    void the_list_of_keys_shows_the_values_and_says_what_nobody_can_read() throws Exception {
        others.publish("listed", "db/pool.max", "20");
        others.publish("listed", "html", "<b id='bold'>x</b>");
        others.publish("listed", "large", "x".repeat(20_000));
        others.publish("listed", "logo.png", new byte[] {(byte) 0x89, 0});
        others.publish("listed", "password", "{cipher}AbC");
        open("config/listed");
        browser.see("#keys tr", "20");
        browser.see("#keys .brief", "<b id='bold'>x</b>");
        browser.see("#keys .brief[title='20,000 bytes']", "Large: 20,000 bytes");
        browser.see("#keys .brief", "Binary");
        browser.see("#keys .brief", "••••••");
        others.publish("listed", "db/pool.max", "30");
        browser.see("#keys .brief", "30");
    }

    @Test
    void what_happened_and_the_versions_tell_what_changed() throws Exception {
        others.publish("told", "pool.max", "20");
        others.publish("told", "pool.max", "2");
        others.publishTogether("told", List.of("a", "b", "c", "d", "e"));
        open("home");
        browser.see("#timeline li", "pool.max 20 → 2");
        browser.see("#timeline li", "pool.max (none) → 20");
        browser.see("#timeline li", "5 keys: a, …");
        openKey("told", "pool.max");
        browser.click("#tab-history");
        browser.see(".versions button", "20 → 2");
    }

    @Test
    void undo_takes_back_what_one_has_typed_and_not_what_others_have_published() throws Exception {
        others.publish("exact", "undo", "one");
        openKey("exact", "undo");
        browser.seeWritten("one");
        others.publish("exact", "undo", "two");
        browser.seeWritten("two");
        browser.append("x");
        browser.undo();
        browser.undo();
        assertThat(browser.written()).contains("two");
        browser.seeNoMore("main .badge", "edited");
    }

    @Test
    void a_value_that_is_no_text_is_replaced_compared_and_restored() throws Exception {
        byte[] before = {(byte) 0x89, 0, (byte) 0xff, '\r', '\n'};
        byte[] after = {(byte) 0xfe, 1};
        others.publish("exact", "logo.png", before);
        openKey("exact", "logo.png");
        browser.see("#panel-value", "5 bytes");
        browser.load("input[type=file]", Files.write(dir.resolve("new.png"), after));
        publish();
        browser.see("main .badge", "Version 2");
        assertThat(others.bytes("exact", "logo.png")).isEqualTo(after);
        browser.click("#tab-history");
        browser.click(".versions button", "Version 1");
        browser.see(".compare", "5 bytes");
        browser.screenshot("bytes");
        browser.click("#restore");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 3");
        assertThat(others.bytes("exact", "logo.png")).isEqualTo(before);
    }

    private void makeMany() throws IOException, InterruptedException, org.apache.zookeeper.KeeperException {
        others.publish("many", "first", "1");
        List<Op> creates = new ArrayList<>();
        creates.add(Op.create("/config/many/folder", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        for (int i = 0; i < MANY; i++) {
            String path = "/config/many/folder/key-%04d".formatted(i);
            byte[] value = "1".getBytes(StandardCharsets.US_ASCII);
            creates.add(Op.create(path, value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        try (ZooKeeper client = StockClients.connect(cluster.server(1))) {
            client.multi(creates);
        }
    }

    private long rows() {
        return (Long) browser.run("return document.querySelectorAll('[role=treeitem]').length");
    }

    @Test
    void of_many_keys_those_that_can_be_seen_are_in_the_page() throws Exception {
        makeMany();
        open("config/many");
        browser.click("[role=treeitem]", "folder");
        browser.see("[role=treeitem]", "key-0000");
        browser.tabTo("[role=tree]", false);
        browser.press(Keys.END);
        browser.see("[role=treeitem].at", "key-1999");
        assertThat(rows()).isLessThan(100);
        browser.press(Keys.ENTER);
        browser.see("h1", "folder/key-1999");
        browser.fill("#filter", "R/KEY-07");
        browser.see("[role=treeitem] mark", "key-07");
        browser.screenshot("many-keys");
        assertThat(rows()).isLessThan(100);
        browser.fill("#filter", "nowhere");
        browser.see("aside", "No keys match");
    }

    /** Typed over coloured text, whose colour the browser would keep by an inline style. */
    @Test
    void what_is_malformed_is_marked_while_it_is_typed() throws Exception {
        others.publish("typed", "app.yaml", "server:\n  port: 8080\n");
        openKey("typed", "app.yaml");
        browser.write("a: b: c");
        browser.see(".findings", "mapping values");
    }
}
