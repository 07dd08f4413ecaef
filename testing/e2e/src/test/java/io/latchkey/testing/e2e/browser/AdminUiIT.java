package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import io.latchkey.testing.e2e.StockClients;
import io.latchkey.testing.e2e.TolerantClients;
import io.latchkey.testing.e2e.Waiting;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Cluster status, editing, live updates and locks in the admin UI, on three servers. */
@Tag("e2e")
class AdminUiIT extends BrowserTestBase {
    AdminUiIT() {
        super(3, "adminKeyRequired: false");
    }

    private void createNamespace(String name) {
        go("config");
        browser.click("#new-namespace");
        browser.fill("dialog input[name=name]", name);
        browser.click("dialog button.primary");
        browser.see("#namespace", name);
    }

    private void createKey(String name, String text, String comment) {
        browser.click("#new-key");
        browser.fill("dialog input[name=name]", name);
        browser.click("dialog button.primary");
        browser.see("h1", name);
        browser.see("code-editor:focus-within");
        browser.write(text);
        publish(comment);
    }

    private void publish(String comment) {
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.fill("dialog input[name=comment]", comment);
        browser.click("#publish-now");
    }

    @Test
    void home_shows_the_cluster_status() {
        open("home");
        browser.see("h1", "up to date");
        browser.see("table td", "leader");
        browser.see("#health", "Healthy");
        browser.screenshot("cluster");
    }

    @Test
    @Tag("long")
    void editors_of_one_key_on_different_servers_see_each_other() throws Exception {
        others.publish("both", "pool", "1");
        openKey("both", "pool");
        try (Browser second = new Browser()) {
            second.open(address(2, "config/both/pool"));
            second.see("#others", "Also editing");
            browser.see("#others", "another user");
            browser.screenshot("open-elsewhere");
            second.open(address(2, "home"));
            browser.awaitAbsent("#others", "another user");
        }
    }

    @Test
    void leadership_is_transferred_and_adding_a_stopped_server_is_rejected() {
        open("home");
        browser.see("table td", "leader");
        browser.click(".row-actions button[aria-label^='Transfer leadership']");
        browser.screenshot("hand-over");
        browser.see("dialog", "No election is needed");
        browser.click("dialog button.primary");
        browser.see(".toast", "is the leader.");
        browser.see("table td", "leader");
        browser.awaitAbsent(".attention li", "");
        browser.click(".heading button");
        browser.fill("dialog input[name=serverId]", "1");
        browser.fill("dialog input[name=address]", "127.0.0.1:1");
        browser.click("dialog button.primary");
        browser.see("dialog .banner.bad", "Server 1 is already a member");
        browser.press(Keys.ESCAPE);
        browser.click(".heading button");
        browser.fill("dialog input[name=serverId]", "9");
        browser.fill("dialog input[name=address]", "127.0.0.1:1");
        browser.click("dialog button.primary");
        browser.see("dialog .banner.bad", "9");
        browser.screenshot("add-server-refused");
        browser.press(Keys.ESCAPE);
        browser.screenshot("cluster");
    }

    @Test
    void a_key_is_created_edited_compared_and_restored() {
        open("home");
        createNamespace("orders");
        createKey("db/pool.properties", "max=10", "first");
        browser.see("main .badge", "Version 1");
        browser.see("[role=treeitem]", "db");
        browser.write("max=20");
        browser.see("main .badge", "edited");
        browser.click("#publish");
        browser.seeDiff("max=10", "max=20");
        browser.screenshot("publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.fill("dialog input[name=comment]", "Black Friday");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 2");
        browser.see("main", "Black Friday");

        browser.click("#tab-history");
        browser.see(".versions button", "Version 2");
        browser.seeDiff("max=10", "max=20");
        browser.screenshot("versions");
        browser.click(".versions button", "Version 1");
        browser.click("#restore");
        browser.seeDiff("max=20", "max=10");
        browser.screenshot("restore");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 3");
        browser.click("#tab-value");
        browser.seeEditorText("max=10");
    }

    @Test
    void a_change_by_a_zookeeper_client_appears_without_a_reload() throws Exception {
        others.publish("live", "greeting", "hello");
        openKey("live", "greeting");
        try (ZooKeeper client = StockClients.connect(cluster.server(2))) {
            client.setData("/config/live/greeting", "good evening".getBytes(StandardCharsets.UTF_8), -1);
        }
        browser.seeEditorText("good evening");
        browser.see("main .badge", "Version 2");
        browser.screenshot("arrived");
    }

    @Test
    void edits_survive_a_concurrent_publish() throws Exception {
        others.publish("meanwhile", "limit", "1");
        openKey("meanwhile", "limit");
        browser.write("mine");
        others.publish("meanwhile", "limit", "theirs");
        browser.see("main .banner", "version 2");
        browser.seeEditorText("mine");
        browser.click("main .banner button");
        browser.see("dialog .banner", "version 2");
        browser.screenshot("conflict");
        browser.click("#keep-mine");
        browser.seeDiff("theirs", "mine");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 3");
    }

    @Test
    void locks_and_sessions_are_listed_and_a_lock_is_force_released() throws Exception {
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease lease = client.lock("reports/nightly").acquire();
                LockLease other = client.lock("reports/weekly").acquire()) {
            var waiting = client.lock("reports/nightly")
                    .acquireAsync(AcquireOptions.waitForever().withOwnerInfo("the one who waits"));
            open("locks");
            browser.see("#locks th", "reports/nightly");
            browser.see("#locks td", "the one who waits");
            browser.screenshot("locks");
            browser.fill("main input[type=search]", "weekly");
            browser.awaitAbsent("#locks th", "reports/nightly");
            browser.fill("main input[type=search]", "nightly");
            browser.see("#locks th", "reports/nightly");
            browser.tabTo("#locks th a", false);
            browser.press(Keys.ENTER);
            browser.see("h1", "reports/nightly");
            browser.see("td .badge", "holder");
            browser.see("#told", ", 1 waiting");
            browser.see("th", "the one who waits");
            setTheme("dark");
            setLanguage("zh", "首页");
            browser.see("td .badge", "持有");
            browser.screenshot("lock-dark-chinese");
            setLanguage("en", "Home");
            setTheme("auto");
            browser.see("td .badge", "holder");
            browser.tabTo(
                    "td button[aria-label^='Force release the lock held by "
                            + ProcessHandle.current().pid() + "']",
                    false);
            browser.press(Keys.ENTER);
            browser.see("dialog", "may still be working");
            browser.fill("dialog input[name=author]", "Ann");
            browser.fill("dialog input[name=reason]", "its host is being repaired");
            browser.screenshot("lock-take-away");
            browser.press(Keys.ENTER);
            browser.see(".toast", "was force-released");
            assertThat(Waiting.get(lease.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
            Waiting.get(waiting).close();
            browser.see("main", "has no holder and no waiters");
            browser.see("#lock-history td .badge", "lost: force-released");
            browser.see("#lock-history th", "the one who waits");
            browser.screenshot("lock-history");
            browser.click("#lock-history input[name=lost]");
            browser.awaitAbsent("#lock-history th", "the one who waits");
            browser.see(".hold-legend", "Lost");
            go("locks");
            browser.see("td", "its host is being repaired");
            browser.screenshot("locks-taken");
            go("sessions");
            browser.see("#sessions td", "reports/weekly");
            browser.screenshot("sessions");
            other.ensureValid();
        }
        go("tree");
        browser.see("main", "config");
        browser.screenshot("tree");
    }

    @Test
    void a_znode_is_copied_with_its_subtree() throws Exception {
        others.publish("origin", "db/url", "jdbc:x");
        open("tree?path=/config/origin");
        browser.click("#edit");
        browser.click("#copy-znode");
        browser.see("dialog", "subtree has 3 znodes");
        browser.fill("dialog input[name=to]", "/origin-copy");
        browser.screenshot("tree-copy");
        browser.press(Keys.ENTER);
        browser.see(".toast", "Copied to /origin-copy: 3");
        browser.click("#edit"); // outside edit mode, the data is shown as text
        browser.click("main li a", "db");
        browser.click("main li a", "url");
        browser.see("main pre", "jdbc:x");
    }

    @Test
    void the_page_of_a_deleted_znode_no_longer_shows_its_data() throws Exception {
        others.send("PUT", "tree?path=/departing", "alive");
        open("tree?path=/departing");
        browser.see("main pre", "alive");
        others.send("DELETE", "tree?path=/departing&version=0", "");
        browser.see("main .banner.bad", "/departing");
        browser.awaitAbsent("main pre", "");
        browser.openUntouched("about:blank");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 404"));
    }

    @Test
    void a_deadlock_is_shown_until_it_resolves() throws Exception {
        try (LockClient one = TolerantClients.lockClient(cluster.server(1));
                LockClient two = TolerantClients.lockClient(cluster.server(2));
                LockLease first = one.lock("deadlock/stock").acquire();
                LockLease second = two.lock("deadlock/invoice").acquire()) {
            AcquireOptions forever = AcquireOptions.waitForever();
            var oneWaits = one.lock("deadlock/invoice").acquireAsync(forever.withOwnerInfo("shop"));
            var twoWaits = two.lock("deadlock/stock").acquireAsync(forever.withOwnerInfo("billing"));
            open("locks");
            browser.see("#deadlocks .banner.warn", "Possible deadlocks: 1");
            browser.see("#deadlocks th", "billing");
            browser.see("#deadlocks h2", "are waiting for each other");
            browser.see("#health.warn", "Possible deadlocks: 1");
            browser.screenshot("deadlock");
            setTheme("dark");
            setLanguage("zh", "首页");
            browser.see("#deadlocks .banner", "死锁");
            browser.screenshot("deadlock-dark-chinese");
            setLanguage("en", "Home");
            setTheme("auto");
            second.close();
            Waiting.get(oneWaits).close();
            browser.awaitAbsent("#deadlocks", "");
            first.close();
            Waiting.get(twoWaits).close();
        }
    }

    @Test
    void a_key_is_opened_edited_and_published_with_the_keyboard() throws Exception {
        others.publish("keyboard", "only", "before");
        open("home");
        browser.see("nav.main");
        browser.tabTo("nav.main a[href='#/config']", false);
        browser.press(Keys.ENTER);
        browser.see("#namespace");
        browser.tabTo("#namespace", false);
        browser.press("keyboard");
        browser.see("[role=treeitem]", "only");
        browser.tabTo("#new-key", false);
        browser.press(Keys.ENTER);
        browser.see("dialog");
        browser.press(Keys.ESCAPE);
        browser.see("#new-key:focus");
        browser.tabTo("[role=tree]", false);
        browser.press(Keys.ENTER);
        browser.seeEditorText("before");
        browser.tabTo("code-editor", false);
        browser.press(Keys.chord(Keys.CONTROL, "a"), "after");
        browser.see("main .badge", "edited");
        browser.tabTo("#publish", true);
        browser.press(Keys.ENTER);
        browser.see("#publish-now:enabled");
        browser.tabTo("dialog input[name=author]", false);
        browser.press(Keys.chord(Keys.CONTROL, "a"), "Bo", Keys.ENTER);
        browser.see("main .badge", "Version 2");
        browser.seeEditorText("after");
    }

    private Object titlePosition() {
        return browser.run("return document.querySelector('h1').getBoundingClientRect().top");
    }

    @Test
    @Tag("long")
    void the_header_reports_a_failed_server_a_new_leader_an_outage_and_a_full_disk() throws Exception {
        others.publish("health", "key", "before");
        int leader = cluster.leader();
        int follower = leader % 3 + 1;
        browser.open(address(follower, "config/health/key"));
        browser.seeEditorText("before");
        cluster.kill(IntStream.of(leader));
        browser.see(".toast", "is the leader.");
        browser.see("#health", "Not connected: server " + leader);
        browser.screenshot("server-down");
        go("home");
        browser.see(".attention li", "Not connected: server " + leader);
        browser.awaitAbsent(".attention li", "is not connected"); // the server's own warning would be a duplicate
        browser.run("location.hash = '#/config/health/key'");
        new ConcurrentEditor(cluster.api(follower)).publish("health", "key", "after");
        browser.seeEditorText("after");
        cluster.startMissing();
        browser.see("#health", "Healthy");
        Object place = titlePosition();
        cluster.kill(IntStream.of(follower));
        browser.see("#health", "Unreachable");
        browser.see(".banner.bad", "is not responding");
        assertThat(titlePosition()).as("nothing moves under the pointer").isEqualTo(place);
        cluster.restart(follower, "--data-free-bytes-min", String.valueOf(1L << 50));
        browser.see("#health", "Disk nearly full");
        browser.write("mine");
        publish("");
        browser.see("#latest", "after → mine"); // the other voters have space
        browser.screenshot("disk-full");
        cluster.restart(follower);
        browser.see("#health", "Healthy");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("net::ERR_") || error.contains("503"));
    }

    @Test
    void leaving_a_page_while_it_loads_causes_no_error() {
        open("home");
        browser.navigateRapidly("#/cluster", "#/locks");
        browser.see("h1", "Locks");
    }

    @Test
    void a_deep_link_opens_its_key() throws Exception {
        others.publish("linked", "deep/key", "value");
        browser.open(address(2, "config/linked/deep%2Fkey"));
        browser.seeEditorText("value");
    }
}
