package io.latchkey.server.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.ScriptedEngine;
import io.latchkey.server.http.StandaloneHttpServer;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The alerts in {@code /readyz?verbose}. */
class HealthTest {
    private final StandaloneHttpServer server =
            new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, ScriptedEngine.serving());

    @AfterEach
    void stop() {
        server.close();
    }

    private String alerts() {
        return HttpTestServer.json(server.get("/readyz?verbose"))
                .getJsonArray("attention")
                .encode();
    }

    private void receiveClockSkew(long aheadMs) {
        server.receiveStatus(2, new JsonObject().put("role", "LEADING").put("clockMs", WallClock.nowMs() + aheadMs));
    }

    @Test
    void clock_skew_is_reported_in_readyz_and_metrics_until_it_is_corrected() {
        assertThat(alerts()).isEqualTo("[]");
        receiveClockSkew(TimeUnit.HOURS.toMillis(49) + 30_000);
        assertThat(alerts()).contains("the clock of server 2 is 2 days and 1 hours ahead of this server's");
        assertThat(server.get("/metrics").body()).containsPattern("latchkey_clock_difference_seconds 1764\\d\\d");
        receiveClockSkew(0);
        assertThat(alerts()).isEqualTo("[]");
    }

    @Test
    void raised_alerts_appear_in_readyz() {
        server.dependencies.alerts().raise("audit", "cannot write the audit log");
        assertThat(alerts()).isEqualTo("[\"cannot write the audit log\"]");
    }
}
