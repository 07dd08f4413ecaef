package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.StockClients;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Editing preserves bytes and never loses a concurrent change. */
@Tag("e2e")
class EditingIT extends BrowserTestBase {
    private static final int TABS = 7;
    private static final int MANY = 2_000;

    EditingIT() {
        super(1, "adminKeyRequired: false");
    }

    private void publish() {
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.awaitAbsent("dialog", "Publish");
    }

    @Test
    void a_version_published_during_confirmation_is_not_overwritten() throws Exception {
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
    void a_version_published_during_confirmation_is_not_deleted() throws Exception {
        others.publish("race", "doomed", "one");
        openKey("race", "doomed");
        browser.click("#key-menu");
        browser.click("#delete");
        browser.fill("dialog input[name=author]", "Ann");
        others.publish("race", "doomed", "two");
        browser.see("dialog .banner", "version 2"); // the page knows the new version, but must not use it
        browser.click("#publish-now");
        browser.see("dialog input[name=overwrite]");
        browser.see(".plan tr", "two → (none)");
        assertThat(others.text("race", "doomed")).isEqualTo("two");
        browser.screenshot("delete-newer");
        browser.click("dialog input[name=overwrite]");
        browser.click("#publish-now");
        browser.see("main", "Not published");
        assertThat(others.has("race", "doomed")).isFalse();
    }

    @Test
    void discarding_an_edit_shows_the_version_that_was_published_during_it() throws Exception {
        others.publish("race", "discarded", "one");
        openKey("race", "discarded");
        browser.append(" edited");
        browser.see("main .badge", "edited");
        others.publish("race", "discarded", "two");
        browser.see("main .banner.warn button");
        browser.click("#revert");
        browser.see("#meta", "Version 2");
        browser.seeEditorText("two");
    }

    @Test
    void a_network_error_is_reported_with_a_translated_message() throws Exception {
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
    void formatting_normalizes_a_valid_document_and_leaves_an_invalid_one_unchanged() throws Exception {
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
        browser.click("#revert"); // avoids the prompt about unpublished edits
    }

    @Test
    void the_editor_completes_names_and_values_from_the_schema() throws Exception {
        others.publish("schema", "app.yaml", "server:\n  port: 80\n");
        others.setSchema("schema", "app.yaml", """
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
        browser.seeEditorText("level: warn");
    }

    @Test
    void a_deleted_key_is_listed_and_restored() throws Exception {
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
        browser.see(".toast", "Published 1 change to lost");
        browser.see("main .empty", "No deleted keys");
        assertThat(others.text("lost", "db/url")).isEqualTo("jdbc:one");
    }

    @Test
    void delayed_key_list_response_is_not_shown_in_another_namespace() throws Exception {
        others.publish("slow", "late", "1");
        others.publish("quick", "here", "1");
        open("home");
        browser.see("h1");
        browser.run("""
                const real = window.fetch;
                window.late = new Promise(arrived => {
                  window.fetch = (address, options) => String(address).includes('/slow/keys?')
                    ? new Promise(response => {
                        window.release = () => { const late = real(address); response(late); late.then(arrived); };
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
        browser.awaitAbsent("[role=treeitem]", "late");
    }

    /** A browser opens at most six connections per server, so seven tabs with a stream each would stall. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void all_tabs_receive_changes_when_tabs_exceed_the_browser_connection_limit(boolean sharedWorkers)
            throws Exception {
        if (sharedWorkers) {
            assertEachTabUpdates(browser, true);
        } else {
            // each visible tab opens a stream, and without windows all tabs are visible
            try (Browser withWindows = Browser.withWindows()) {
                assertEachTabUpdates(withWindows, false);
            }
        }
    }

    private void assertEachTabUpdates(Browser tabs, boolean sharedWorkers) throws Exception {
        String key = "shared-" + sharedWorkers;
        others.publish("tabs", key, "before");
        for (int i = 0; i < TABS; i++) {
            tabs.openTab(address(1, "config/tabs/" + key), sharedWorkers);
            tabs.seeEditorText("before");
        }
        others.publish("tabs", key, "after");
        tabs.inEachTab(() -> tabs.seeEditorText("after"));
    }

    @Test
    void editing_preserves_line_endings() throws Exception {
        others.publish("exact", "windows", "a\r\nb\r\n");
        others.publish("exact", "mixed", "a\r\nb\nc");
        openKey("exact", "windows");
        browser.append("c" + Keys.ENTER + "d");
        publish();
        assertThat(others.text("exact", "windows")).isEqualTo("a\r\nb\r\nc\r\nd");
        openKey("exact", "mixed");
        browser.seeEditorText("c");
        browser.append("d");
        publish();
        assertThat(others.text("exact", "mixed")).isEqualTo("a\r\nb\ncd");
        browser.append("typed");
        browser.click("#revert");
        assertThat(browser.editorText()).contains("cd").doesNotContain("typed");
    }

    @Test
    void typing_deleting_and_undoing_preserve_mixed_line_endings_and_indentation() throws Exception {
        others.publish("exact", "odd", "a\r\n\tb\rc\u0001\n");
        openKey("exact", "odd");
        browser.see("main .badge", "CRLF + CR + LF");
        browser.write("x");
        browser.undo();
        browser.awaitAbsent("main .badge", "edited");

        browser.prepend("" + Keys.END + "1" + Keys.ENTER + "2" + Keys.RIGHT + Keys.ENTER);
        publish();

        assertThat(others.text("exact", "odd")).isEqualTo("a1\r\n2\r\n\r\tb\rc\u0001\n");
    }

    @Test
    void a_conflict_in_a_single_line_is_resolved_without_adding_a_line_break() throws Exception {
        others.publish("race", "size", "10");
        openKey("race", "size");
        browser.write("30");
        others.publish("race", "size", "20");
        browser.click("main .banner.warn button");
        browser.see("#keep-mine");
        browser.awaitAbsent("#merge", "");
        browser.click("#keep-mine");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");

        browser.see("main .badge", "Version 3");
        assertThat(others.text("race", "size")).isEqualTo("30");
    }

    @Test
    void keys_survive_a_windows_archive_and_an_export() throws Exception {
        others.publish("zipped", "conf", "parent");
        Path windows = dir.resolve("windows.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(windows))) {
            zip.putNextEntry(new ZipEntry("size"));
            zip.write('1');
            zip.putNextEntry(new ZipEntry("conf\\app.properties"));
            zip.write("a=1\r\n".getBytes(StandardCharsets.UTF_8));
        }
        open("config/zipped");
        browser.click("#import");
        browser.load("#import-files", windows);
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.awaitAbsent("dialog", "Publish");
        assertThat(others.text("zipped", "conf/app.properties")).isEqualTo("a=1\r\n");

        browser.run("HTMLAnchorElement.prototype.click = () => {}; URL.createObjectURL = blob => window.saved = blob;");
        browser.click("#export");
        browser.click("#export-now");
        browser.await("return Boolean(window.saved)");
        String saved = (String) browser.run("return btoa(String.fromCharCode(...await window.saved.bytes()))");
        Path export = Files.write(dir.resolve("export.zip"), Base64.getDecoder().decode(saved));
        try (var zip = new ZipFile(export.toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName))
                    .containsExactly("conf/.value", "conf/app.properties", "size");
            assertThat(zip.getComment()).as("the mark that the CLI reads").isEqualTo("latchkey export");
        }
    }

    @Test
    void a_byte_order_mark_stays_first_when_text_is_prepended() throws Exception {
        others.publish("exact", "marked", "\uFEFFmax=1");
        openKey("exact", "marked");
        browser.prepend("# why" + Keys.ENTER);
        publish();
        browser.see("main .badge", "Version 2");
        assertThat(others.text("exact", "marked")).isEqualTo("\uFEFF# why\nmax=1");
    }

    @Test
    void the_restore_dialog_focuses_the_comment_instead_of_the_author() throws Exception {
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
    void a_very_long_key_name_does_not_push_columns_off_screen() throws Exception {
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
    void an_edited_row_shows_its_new_value_in_the_width_that_names_do_not_need() throws Exception {
        others.publish("wide", "db/url", "jdbc:postgresql://old.example:5432/orders");
        open("config/wide");
        browser.click("#keys button[title='Edit db/url']");
        browser.fill("#keys textarea", "jdbc:postgresql://new.example:5432/orders");
        browser.press(Keys.ENTER);

        var cell = browser.see("#keys tr.edited .brief", "jdbc:postgresql://new.example:5432/orders");
        assertThat(cell.getText()).doesNotContain("old");
        assertThat(cell.getSize().getWidth()).isGreaterThan(450);
        browser.click("#discard-edits");
    }

    @Test
    void the_key_table_shows_values_and_labels_large_binary_and_secret_ones() throws Exception {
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
    void the_activity_feed_and_the_versions_show_old_and_new_values() throws Exception {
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
    void undo_reverts_typing_but_not_a_received_version() throws Exception {
        others.publish("exact", "undo", "one");
        openKey("exact", "undo");
        browser.seeEditorText("one");
        others.publish("exact", "undo", "two");
        browser.seeEditorText("two");
        browser.append("x");
        browser.undo();
        browser.undo();
        assertThat(browser.editorText()).contains("two");
        browser.awaitAbsent("main .badge", "edited");
    }

    @Test
    void a_binary_value_is_replaced_compared_and_restored() throws Exception {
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

    private void editZnode(String path, String data) throws Exception {
        others.send("PUT", "tree?path=" + path, data);
        open("tree?path=" + path);
        browser.click("#edit");
    }

    /** Polls immediately, as a tab does when it becomes visible. */
    private void poll() {
        browser.run("document.dispatchEvent(new Event('visibilitychange'));");
    }

    private String znodeData(String path) throws Exception {
        return others.send("GET", "tree?path=" + path, "").getString("data");
    }

    @Test
    void a_znode_keeps_its_bytes_and_merges_with_a_concurrent_change() throws Exception {
        editZnode("/edited", "a=1\r\nb=\u0002\r\n");
        browser.append("c=3" + Keys.ENTER);
        browser.click("#save-znode");
        browser.see("#stat summary", "Version 1");
        assertThat(znodeData("/edited")).isEqualTo("a=1\r\nb=\u0002\r\nc=3\r\n");
        browser.screenshot("znode-editor");

        others.send("PUT", "tree?path=/edited&version=1", "a=1\nb=2\n");
        poll();
        browser.seeEditorText("b=2");
        browser.append("c=4" + Keys.ENTER);
        others.send("PUT", "tree?path=/edited&version=2", "a=1\nb=3");
        browser.pressWithControl("s");
        browser.see("dialog .sides", "Version 3");
        browser.screenshot("znode-conflict");
        browser.click("#merge");
        browser.see("#stat summary", "Version 4");
        assertThat(znodeData("/edited")).isEqualTo("a=1\nb=3\nc=4\n");
    }

    @Test
    void the_edits_of_a_znode_outlast_navigation_and_its_deletion() throws Exception {
        editZnode("/recreated", "old");
        browser.append(", edited");
        browser.run("window.asked = 0; window.confirm = () => { window.asked++; return false; };");
        browser.click(".crumbs a", "/");
        browser.await("return window.asked === 1 && location.hash.includes('recreated');");
        browser.click("#edit");
        browser.await("return window.asked === 2 && document.querySelector('#edit').checked;");

        others.send("DELETE", "tree?path=/recreated&version=0", "");
        poll();
        browser.see("#znode-data .banner", "deleted this znode");
        others.send("PUT", "tree?path=/recreated", "new, with the same version");
        browser.click("#save-znode");
        browser.see("dialog .banner", "changed this znode");
        assertThat(znodeData("/recreated")).startsWith("new");
        browser.click("#keep-mine");

        browser.see("#stat summary", "Version 1");
        assertThat(znodeData("/recreated")).isEqualTo("old, edited");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 404"));
    }

    @Test
    void a_znode_that_changes_behind_the_delete_dialog_is_not_deleted() throws Exception {
        editZnode("/doomed", "old");
        browser.click("#remove-znode");
        browser.see("dialog button.danger");
        others.send("PUT", "tree?path=/doomed&version=0", "new");
        poll();
        browser.see("#stat summary", "Version 1");

        browser.click("dialog button.danger");

        browser.see("dialog .banner.bad");
        assertThat(znodeData("/doomed")).isEqualTo("new");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("/api/v1/tree"));
    }

    @Test
    void a_binary_znode_is_created_previewed_and_replaced_from_files() throws Exception {
        byte[] replacement = {(byte) 0xfe, '\r', '\n'};
        editZnode("/files", "");
        browser.click("#new-znode");
        browser.fill("dialog input[name=name]", "logo");
        browser.press(Keys.ENTER);
        browser.see("#save-znode", "Create");
        browser.load("input[type=file]", Files.write(dir.resolve("logo"), new byte[] {(byte) 0x89, 'P', 0}));
        browser.click(".dump summary");
        browser.see(".dump pre", "89 50 00");
        browser.click("#save-znode");
        browser.see("#stat summary", "Version 0 · 3 bytes");
        browser.screenshot("znode-binary");

        browser.load("input[type=file]", Files.write(dir.resolve("logo"), replacement));
        browser.click("#save-znode");

        browser.see("#stat summary", "Version 1");
        assertThat(Base64.getDecoder().decode(znodeData("/files/logo"))).isEqualTo(replacement);
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 404"));
    }

    private void createManyKeys() throws IOException, InterruptedException, org.apache.zookeeper.KeeperException {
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
    @Tag("long")
    void the_key_tree_renders_only_visible_rows() throws Exception {
        createManyKeys();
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

    /** Types over highlighted text, whose color the browser would preserve with an inline style. */
    @Test
    void syntax_errors_are_marked_while_typing() throws Exception {
        others.publish("typed", "app.yaml", "server:\n  port: 8080\n");
        openKey("typed", "app.yaml");
        browser.write("a: b: c");
        browser.see(".findings", "mapping values");
    }
}
