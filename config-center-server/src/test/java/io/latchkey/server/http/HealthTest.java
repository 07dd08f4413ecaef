package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.WallClock;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What {@code /readyz?verbose} tells a person. */
class HealthTest {
    private final StandaloneHttpServer server =
            new StandaloneHttpServer(StandaloneHttpServer.USUAL, ScriptedEngine.serving());

    @AfterEach
    void stop() {
        server.close();
    }

    private String attention() {
        return HttpTestServer.json(server.get("/readyz?verbose"))
                .getJsonArray("attention")
                .encode();
    }

    private void hearsClock(long aheadMs) {
        server.hears(2, new JsonObject().put("role", "LEADING").put("clockMs", WallClock.nowMs() + aheadMs));
    }

    @Test
    void a_leader_whose_clock_is_days_off_is_named_until_it_is_put_right() {
        assertThat(attention()).isEqualTo("[]");
        hearsClock(TimeUnit.HOURS.toMillis(49) + 30_000);
        assertThat(attention()).contains("the clock of server 2 is 2 days and 1 hours ahead of this server's");
        assertThat(server.get("/metrics").body()).containsPattern("latchkey_clock_difference_seconds 1764\\d\\d");
        hearsClock(0);
        assertThat(attention()).isEqualTo("[]");
        server.hears(2, new JsonObject().put("role", "LEADING")); // of an earlier release
        assertThat(attention()).isEqualTo("[]");
    }

    @Test
    void what_parts_of_the_server_say_stands_there() {
        server.parts.alerts().raise("audit", "cannot write the audit log");
        assertThat(attention()).isEqualTo("[\"cannot write the audit log\"]");
    }
}
