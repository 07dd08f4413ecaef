package io.latchkey.server.http.rollout;

import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.RolloutApiTestBase;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Has a dedicated server, because the policies of every namespace can cover {@code application}. */
class RolloutOverlayApiTest extends RolloutApiTestBase {
    private static final String CHANGE = "'changes': [{'key': 'max', 'value': '2'}]";
    private static final String OVERRIDE = "'override': true, 'comment': 'outage'";

    private void settings(String namespace, String fields) {
        ok(put(API + namespace + "/settings", body(fields), admin));
    }

    private static void assertRequiresRollout(HttpResponse<String> response) {
        assertProblem(response, 409, "rollout-required");
    }

    @Test
    void requirement_covers_overlays_unless_disabled() {
        publish("base", "max", "1");
        publish("base-test", "max", "1");
        settings("base", "'rolloutRequired': true, 'rolloutPlan': {'steps': ['1', 'gate']}");

        for (String overlay : List.of("base-test", "base-prod-eu", "base%2Bdb", "application", "application-prod")) {
            assertRequiresRollout(send(overlay + "/releases", CHANGE));
            assertRequiresRollout(start(overlay, "'steps': ['all']"));
            assertThat(read(overlay + "/settings").getString("rolloutRequiredBecauseOf"))
                    .isEqualTo("base");
            assertThat(ok(start(overlay, LONG_HOLD)).getJsonArray("steps")).contains("gate");
            assertRequiresRollout(send(overlay + "/rollouts/1/promote", ""));
        }
        assertProblem(put("/api/v1/tree?path=/config/base-test/new", body("'value': '2'"), admin), 403, "not-allowed");
        ok(put(API + "base-test/settings", read("base-test/settings"), admin));
        ok(send("base-test/releases", CHANGE + ", " + OVERRIDE));
        publish("basement", "max", "1");

        settings("base", "'rolloutOverlays': false");
        publish("base-test", "max", "3");
    }
}
