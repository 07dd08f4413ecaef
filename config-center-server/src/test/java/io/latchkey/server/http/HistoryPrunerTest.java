package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.config.HistoryPruner;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The leader has history go when it is too old, by a clock that it trusts. */
class HistoryPrunerTest {
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private static HttpTestServer server;

    /** How far the clocks of this test are ahead. */
    private long wallAheadMs;

    private long steadyAheadMs;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private Runnable cleaner() {
        return server.onLoop((view, loop) -> new HistoryPruner(
                view,
                loop,
                () -> System.currentTimeMillis() + wallAheadMs,
                () -> System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(steadyAheadMs))::prune);
    }

    private static void fill(String namespace) {
        for (int i = 0; i < 3; i++) {
            server.publish(namespace, "a", "v" + i);
        }
        JsonObject settings = new JsonObject().put("revisionDays", 2).put("releaseDays", 2);
        assertThat(server.put(
                                "/api/v1/namespaces/" + namespace + "/settings",
                                settings.encode(),
                                "Content-Type",
                                "application/json")
                        .statusCode())
                .isEqualTo(200);
    }

    private static int kept(String namespace, String what, String list) {
        return HttpTestServer.json(server.get("/api/v1/namespaces/" + namespace + what))
                .getJsonArray(list)
                .size();
    }

    @Test
    void days_pass_and_only_the_newest_is_left() {
        fill("aging");
        Runnable cleaner = cleaner();
        cleaner.run();
        assertThat(kept("aging", "/history/a", "revisions")).isEqualTo(3);
        wallAheadMs = 3 * DAY_MS;
        steadyAheadMs = 3 * DAY_MS;
        cleaner.run();
        assertThat(kept("aging", "/history/a", "revisions")).isEqualTo(1);
        assertThat(kept("aging", "/releases", "releases")).isEqualTo(1);
        assertThat(HttpTestServer.json(server.get("/api/v1/namespaces/aging/keys/a"))
                        .getString("value"))
                .isEqualTo("v2");
    }

    @Test
    void a_clock_that_has_jumped_deletes_nothing_for_a_day() {
        fill("jump");
        Runnable cleaner = cleaner();
        wallAheadMs = 100 * DAY_MS;
        cleaner.run();
        assertThat(kept("jump", "/history/a", "revisions")).isEqualTo(3);
        wallAheadMs += DAY_MS + 1;
        steadyAheadMs += DAY_MS + 1;
        cleaner.run();
        assertThat(kept("jump", "/history/a", "revisions")).isEqualTo(1);
    }
}
