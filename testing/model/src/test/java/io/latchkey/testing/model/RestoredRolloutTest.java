package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore withdraws the values of a rollout, so delivering them again is subject to the current controls. */
class RestoredRolloutTest {
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String ROLLOUT = SHOP + "/rollouts/1";

    private final Run run = new Run();

    @BeforeEach
    void startRollout() {
        run.prepare();
        JsonObject plan = Run.body(Map.of("pool.max", "{\"n\":38}"))
                .put("steps", new JsonArray().add("all"))
                .put("holdMs", 3_600_000)
                .put("allowUnverified", true);
        send("POST", SHOP + "/rollouts", plan);
        letTimePass();
        assertThat(percentReached()).isEqualTo(100);
    }

    @AfterEach
    void close() {
        run.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resume", "repeat"})
    void unapproved_values_stay_withdrawn_if_review_is_now_required(String action) {
        send("PUT", SHOP + "/settings", new JsonObject().put("review", true));

        restoreAnd(action);

        assertPausedBecause("is not approved");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resume", "repeat"})
    void values_stay_withdrawn_if_they_violate_a_newer_schema(String action) {
        send("PUT", SHOP + "/formats", new JsonObject("""
                {"check": "refuse", "keys": {"*": {"format": "json", "schema": {"properties": {"n": {"maximum": 30}}}}}}
                """));

        restoreAnd(action);

        assertPausedBecause("pool.max");
    }

    @Test
    void permitted_values_are_delivered_again() {
        restoreAnd("resume");

        assertThat(run.inspect(ROLLOUT).json().getString("state")).isEqualTo("running");
        assertThat(percentReached()).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"resume", "abort"})
    void history_keeps_the_audience_from_before_the_restore(String action) {
        Instant exposed = Instant.ofEpochMilli(run.server.clock.wallMs());
        letTimePass();

        restoreAnd(action);

        Response past = run.inspect(SHOP + "/values?at=" + exposed);
        assertThat(past.list("activeGray"))
                .extracting(gray -> gray.getJsonObject("audience").getInteger("percent"))
                .as(past.text())
                .containsExactly(100);
    }

    private void restoreAnd(String action) {
        run.server.restore(run.inspect("/api/v1/cluster/backup").bytes());
        letTimePass();
        assertThat(percentReached()).isZero();
        send("POST", ROLLOUT + "/" + action, new JsonObject());
        letTimePass();
    }

    private void assertPausedBecause(String reason) {
        assertThat(percentReached()).isZero();
        JsonObject rollout = run.inspect(ROLLOUT).json();
        assertThat(rollout.getString("state")).isEqualTo("paused");
        assertThat(rollout.getJsonObject("outcome").getString("reason")).contains(reason);
    }

    private int percentReached() {
        return run.inspect(SHOP + "/gray/1").json().getInteger("percent");
    }

    private void send(String method, String path, JsonObject body) {
        Response response = run.inspect(method, path, body);
        assertThat(response.isSuccess()).as(response.text()).isTrue();
    }

    private void letTimePass() {
        for (int round = 0; round < 10; round++) {
            run.server.clock.advance(5_000);
        }
    }
}
