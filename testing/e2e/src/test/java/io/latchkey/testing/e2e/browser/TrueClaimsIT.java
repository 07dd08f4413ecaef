package io.latchkey.testing.e2e.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.testing.e2e.TolerantClients;
import io.latchkey.testing.e2e.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** What the admin UI claims about locks, servers and deletions is compared with what happens. */
@Tag("long")
class TrueClaimsIT extends BrowserTestBase {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CuratorFramework> curators = new ArrayList<>();

    TrueClaimsIT() {
        super(3, "adminKeyRequired: false");
    }

    @AfterEach
    void closeClients() {
        curators.forEach(CuratorFramework::close);
        curators.clear();
    }

    @AfterAll
    void stopThreads() {
        threads.shutdownNow();
    }

    private CuratorFramework curator(String owner) {
        CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(cluster.servers())
                .retryPolicy(new RetryForever(50))
                .defaultData(owner.getBytes(UTF_8))
                .build();
        curators.add(curator);
        curator.start();
        return curator;
    }

    private Future<?> lockBoth(CuratorFramework client, String first, String second, CyclicBarrier bothHold) {
        return threads.submit(() -> {
            InterProcessMutex outer = new InterProcessMutex(client, first);
            InterProcessMutex inner = new InterProcessMutex(client, second);
            outer.acquire();
            bothHold.await();
            inner.acquire();
            inner.release();
            outer.release();
            return null;
        });
    }

    private void confirm() {
        browser.fill("dialog input[name=author]", "Ann");
        browser.fill("dialog input[name=reason]", "stuck");
        browser.press(Keys.ENTER);
    }

    @Test
    void the_button_of_a_deadlock_unblocks_curator_clients() throws Exception {
        CyclicBarrier bothHold = new CyclicBarrier(2);
        List<Future<?>> both = List.of(
                lockBoth(curator("shop"), "/app/stock", "/app/invoice", bothHold),
                lockBoth(curator("billing"), "/app/invoice", "/app/stock", bothHold));
        open("locks");
        browser.click("#deadlocks button", "Close session");
        browser.see("dialog", "It loses all of its locks");
        browser.screenshot("deadlock-curator");
        confirm();
        browser.see(".toast", "was closed");
        for (Future<?> work : both) {
            work.get(Waiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
        }
        browser.awaitAbsent("#deadlocks", "");
    }

    @Test
    void a_semaphore_shows_its_holders_and_its_waiter() throws Exception {
        new InterProcessSemaphoreV2(curator("ann"), "/app/pool", 2).acquire();
        new InterProcessSemaphoreV2(curator("bob"), "/app/pool", 2).acquire();
        InterProcessSemaphoreV2 third = new InterProcessSemaphoreV2(curator("cat"), "/app/pool", 2);
        var unused = threads.submit(() -> third.acquire());
        open("locks");
        browser.see("#locks th", "semaphore");
        browser.see("#locks td[data-label='Waiting']", "cat");
        browser.see("#locks td[data-label='Held by']", "ann");
        browser.click("#locks th a", "/app/pool");
        browser.see("#told", "2 permits held, 1 waiting");
        browser.see("main tr:has(.badge.ok)", "bob");
        browser.awaitAbsent("main tr:has(.badge.ok)", "cat");
        browser.screenshot("semaphore");
    }

    @Test
    void a_forced_release_of_one_reader_reports_the_other() throws Exception {
        AcquireOptions wait = AcquireOptions.waitForever();
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease ann =
                        Waiting.get(client.readWriteLock("prices").readLock().acquireAsync(wait.withOwnerInfo("ann")));
                LockLease bob = Waiting.get(
                        client.readWriteLock("prices").readLock().acquireAsync(wait.withOwnerInfo("bob")))) {
            open("locks");
            browser.click("#locks tr:has(a[href*=prices]) td a", "Select a holder");
            browser.click("td button[aria-label^='Force release the lock held by bob']");
            browser.see("dialog", "not those of the other holders");
            confirm();
            browser.see(".toast", "prices still has 1 other holder");
            Waiting.get(bob.lost());
            ann.ensureValid();
        }
    }

    @Test
    void a_deletion_warns_if_the_value_is_not_retained() throws Exception {
        others.publish("forgetful", "pool", "1");
        others.send("PUT", "namespaces/forgetful/settings", "{'revisions': 1}");
        openKey("forgetful", "pool");
        browser.click("#key-menu");
        browser.click("#delete");
        browser.see("dialog", "cannot be undone");
        browser.awaitAbsent("dialog", "can be restored");
        browser.screenshot("delete-for-good");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.awaitAbsent("dialog", "");
        open("config/forgetful?tab=deleted");
        browser.see("#deleted td", "value not retained");
        browser.awaitAbsent("#deleted button", "Restore");
    }

    @Test
    void a_change_that_stops_between_its_releases_says_what_was_stored() throws Exception {
        String large = "x\n".repeat(400_000);
        others.publish("whole", "a", large);
        others.publish("whole", "b", large);
        others.publish("halves", "b", "old");
        open("config/whole?tab=compare&with=halves");
        browser.click(".mirror", "Make halves equal");
        browser.see("dialog", "split into 2 releases");
        others.publish("halves", "b", "later");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("dialog", "Only a part was stored: 1 change.");
        assertThat(others.text("halves", "a")).isEqualTo(large);
        assertThat(others.text("halves", "b")).isEqualTo("later");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void home_on_a_follower_shows_a_frozen_server_as_down(boolean leaderFreezes) throws Exception {
        int leader = cluster.leader();
        int follower = leader % 3 + 1;
        int frozen = leaderFreezes ? leader : follower % 3 + 1;
        browser.open(address(follower, "home"));
        browser.see("h1", "3 of 3 servers up to date");
        cluster.freeze(frozen);
        try {
            browser.see("h1", "2 of 3 servers up to date");
            browser.see("main", "Not connected: server " + frozen);
            browser.await("return [...document.querySelectorAll('main td')]"
                    + ".filter(cell => cell.textContent === 'leader').length === 1;");
            browser.screenshot("frozen-" + leaderFreezes);
        } finally {
            cluster.thaw(frozen);
        }
        browser.see("h1", "3 of 3 servers up to date");
    }

    @Test
    void home_withdraws_its_status_as_soon_as_its_own_server_is_late() throws Exception {
        int follower = cluster.leader() % 3 + 1;
        browser.open(address(follower, "home"));
        browser.see("h1", "3 of 3 servers up to date");
        cluster.freeze(follower);
        try {
            browser.see("h1", "Checking…");
        } finally {
            cluster.thaw(follower);
        }
        browser.see("h1", "3 of 3 servers up to date");
    }
}
