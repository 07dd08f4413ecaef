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

/** See the cluster, change configuration and see changes arrive, in Chromium. */
@Tag("e2e")
class AdminUiIT extends BrowserTestBase {
    AdminUiIT() {
        super(3, "adminKeyRequired: false");
    }

    private void makeNamespace(String name) {
        go("config");
        browser.click("#new-namespace");
        browser.fill("dialog input[name=name]", name);
        browser.click("dialog button.primary");
        browser.see("#namespace", name);
    }

    private void makeKey(String name, String text, String comment) {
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
    void the_cluster_is_seen() {
        open("home");
        browser.see("h1", "up to date");
        browser.see("table td", "leader");
        browser.see("#health", "Healthy");
        browser.screenshot("cluster");
    }

    @Test
    void two_who_have_a_key_open_at_different_servers_know_of_each_other() throws Exception {
        others.publish("both", "pool", "1");
        openKey("both", "pool");
        try (Browser second = new Browser()) {
            second.open(address(2, "config/both/pool"));
            second.see("#others", "Also editing");
            browser.see("#others", "another user");
            browser.screenshot("open-elsewhere");
            second.open(address(2, "home"));
            browser.seeNoMore("#others", "another user");
        }
    }

    @Test
    void leadership_is_handed_over_and_a_server_that_does_not_run_is_not_let_in() {
        open("home");
        browser.see("table td", "leader");
        browser.click(".row-actions button[aria-label^='Transfer leadership']");
        browser.screenshot("hand-over");
        browser.see("dialog", "No election is needed");
        browser.click("dialog button.primary");
        browser.see(".toast", "is the leader.");
        browser.see("table td", "leader");
        browser.seeNoMore(".attention li", "");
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
    void a_key_is_made_edited_with_a_diff_compared_and_restored() {
        open("home");
        makeNamespace("orders");
        makeKey("db/pool.properties", "max=10", "first");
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
        browser.seeWritten("max=10");
    }

    @Test
    void a_change_by_a_zookeeper_client_arrives_by_itself() throws Exception {
        others.publish("live", "greeting", "hello");
        openKey("live", "greeting");
        try (ZooKeeper client = StockClients.connect(cluster.server(2))) {
            client.setData("/config/live/greeting", "good evening".getBytes(StandardCharsets.UTF_8), -1);
        }
        browser.seeWritten("good evening");
        browser.see("main .badge", "Version 2");
        browser.screenshot("arrived");
    }

    @Test
    void edits_are_kept_when_somebody_else_publishes_meanwhile() throws Exception {
        others.publish("meanwhile", "limit", "1");
        openKey("meanwhile", "limit");
        browser.write("mine");
        others.publish("meanwhile", "limit", "theirs");
        browser.see("main .banner", "version 2");
        browser.seeWritten("mine");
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
    void locks_and_sessions_are_seen() throws Exception {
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
            browser.seeNoMore("#locks th", "reports/nightly");
            browser.fill("main input[type=search]", "nightly");
            browser.see("#locks th", "reports/nightly");
            browser.tabTo("#locks th a", false);
            browser.press(Keys.ENTER);
            browser.see("h1", "reports/nightly");
            browser.see("td .badge", "holder");
            browser.see("#told", ", 1 waiting");
            browser.see("th", "the one who waits");
            wear("dark");
            speak("zh", "首页");
            browser.see("td .badge", "持有");
            browser.screenshot("lock-dark-chinese");
            speak("en", "Home");
            wear("auto");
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
    void a_znode_is_copied_with_all_below_it() throws Exception {
        others.publish("origin", "db/url", "jdbc:x");
        open("tree?path=/config/origin");
        browser.click("#edit");
        browser.click("#copy-znode");
        browser.see("dialog", "subtree has 3 znodes");
        browser.fill("dialog input[name=to]", "/origin-copy");
        browser.screenshot("tree-copy");
        browser.press(Keys.ENTER);
        browser.see(".toast", "Copied to /origin-copy: 3");
        browser.click("#edit"); // then the data are text
        browser.click("main li a", "db");
        browser.click("main li a", "url");
        browser.see("main pre", "jdbc:x");
    }

    @Test
    void a_deadlock_is_seen_while_it_lasts() throws Exception {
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
            wear("dark");
            speak("zh", "首页");
            browser.see("#deadlocks .banner", "死锁");
            browser.screenshot("deadlock-dark-chinese");
            speak("en", "Home");
            wear("auto");
            second.close();
            Waiting.get(oneWaits).close();
            browser.seeNoMore("#deadlocks", "");
            first.close();
            Waiting.get(twoWaits).close();
        }
    }

    @Test
    void everything_can_be_done_with_the_keyboard() throws Exception {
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
        browser.seeWritten("before");
        browser.tabTo("code-editor", false);
        browser.press(Keys.chord(Keys.CONTROL, "a"), "after");
        browser.see("main .badge", "edited");
        browser.tabTo("#publish", true);
        browser.press(Keys.ENTER);
        browser.see("#publish-now:enabled");
        browser.tabTo("dialog input[name=author]", false);
        browser.press(Keys.chord(Keys.CONTROL, "a"), "Bo", Keys.ENTER);
        browser.see("main .badge", "Version 2");
        browser.seeWritten("after");
    }

    private Object placeOfTitle() {
        return browser.run("return document.querySelector('h1').getBoundingClientRect().top");
    }

    @Test
    void it_says_when_a_server_is_down_who_leads_then_when_nobody_answers_and_when_the_disk_is_full() throws Exception {
        others.publish("health", "key", "before");
        int leader = cluster.leader();
        int follower = leader % 3 + 1;
        browser.open(address(follower, "config/health/key"));
        browser.seeWritten("before");
        cluster.kill(IntStream.of(leader));
        browser.see(".toast", "is the leader.");
        browser.see("#health", "Not connected: server " + leader);
        browser.screenshot("server-down");
        go("home");
        browser.see(".attention li", "Not connected: server " + leader);
        browser.seeNoMore(".attention li", "is not connected"); // the server's own warning would be a duplicate
        browser.run("location.hash = '#/config/health/key'");
        new ConcurrentEditor(cluster.api(follower)).publish("health", "key", "after");
        browser.seeWritten("after");
        cluster.startMissing();
        browser.see("#health", "Healthy");
        Object place = placeOfTitle();
        cluster.kill(IntStream.of(follower));
        browser.see("#health", "Unreachable");
        browser.see(".banner.bad", "is not responding");
        assertThat(placeOfTitle()).as("nothing moves under the pointer").isEqualTo(place);
        cluster.restart(follower, "--data-free-bytes-min", String.valueOf(1L << 50));
        browser.see("#health", "Disk nearly full");
        browser.write("mine");
        publish("");
        browser.see("dialog .banner.bad", "is read-only: the disk is nearly full");
        browser.screenshot("disk-full");
        browser.press(Keys.ESCAPE);
        browser.click("#revert");
        cluster.restart(follower);
        browser.see("#health", "Healthy");
        assertThat(browser.complaints())
                .allMatch(complaint -> complaint.contains("net::ERR_") || complaint.contains("503"));
    }

    @Test
    void a_page_may_be_left_before_it_is_ready() {
        open("home");
        browser.hurryThrough("#/cluster", "#/locks");
        browser.see("h1", "Locks");
    }

    @Test
    void a_page_is_reached_by_its_address_alone() throws Exception {
        others.publish("linked", "deep/key", "value");
        browser.open(address(2, "config/linked/deep%2Fkey"));
        browser.seeWritten("value");
    }
}
