package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.Cluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** A load balancer sends some of the admin UI's requests to a follower that lags. */
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
class LaggingServerIT {
    /** If the follower catches up before it handles a read, a test proves less, but still passes. */
    private static final int LAG_SECONDS = 2;

    private Cluster cluster;
    private Browser browser;
    private PathProxy balancer;
    private ConcurrentEditor others;
    private int follower;
    private CompletableFuture<Void> lag = CompletableFuture.completedFuture(null);

    @BeforeAll
    void start(@TempDir Path dir) {
        cluster = Cluster.startedWithPeerProxies(dir, 3);
        browser = new Browser();
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void openHome() throws Exception {
        cluster.awaitServing();
        int leader = cluster.leader();
        follower = leader % 3 + 1;
        others = new ConcurrentEditor(cluster.api(leader));
        balancer = new PathProxy(URI.create(cluster.api(leader)));
        browser.open(balancer.address() + "/#/home");
        browser.see("h1");
    }

    @AfterEach
    void endLag() throws Exception {
        lag.cancel(false);
        cluster.releasePeerTraffic();
        balancer.close();
    }

    /** Publishes "one", which is the last value that the follower receives until it has handled the routed requests. */
    private void lagAfterFirstValue(String namespace, String routed) throws Exception {
        new ConcurrentEditor(cluster.api(follower)).publish(namespace, "pool", "one");
        cluster.holdPeerTraffic(follower);
        lag = balancer.route(routed, URI.create(cluster.api(follower)))
                .thenRunAsync(
                        cluster::releasePeerTraffic, CompletableFuture.delayedExecutor(LAG_SECONDS, TimeUnit.SECONDS));
    }

    private void go(String page) {
        browser.run("location.hash = args[0];", "#/" + page);
    }

    @Test
    void a_key_shows_a_change_that_precedes_the_event_stream() throws Exception {
        lagAfterFirstValue("editor", "/keys/pool");
        others.publish("editor", "pool", "two");
        go("config/editor/pool");
        browser.see("main .badge", "Version 2");
        browser.seeEditorText("two");
    }

    @Test
    void the_key_table_shows_the_value_of_the_listed_version() throws Exception {
        lagAfterFirstValue("table", "/values");
        others.publish("table", "pool", "two");
        go("config/table");
        browser.see("#keys td.brief", "two");
    }

    @Test
    void a_restore_publishes_the_value_that_its_confirmation_showed() throws Exception {
        lagAfterFirstValue("past", "/values?at=");
        others.publish("past", "pool", "two");
        Instant then = BrowserTestBase.instantBetweenChanges();
        others.publish("past", "pool", "three");
        go("config/past?at=" + then);
        browser.click("#go-back");
        String shown = browser.see("dialog .plan tr", "three →").getText();
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see(".toast", "Published");
        assertThat(others.text("past", "pool")).isEqualTo("two");
        assertThat(shown).containsIgnoringWhitespaces("three → two");
    }
}
