package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Removing and restoring a read rule is not evidence against a rollout. */
class RoleRepairTest {
    @Test
    void instance_that_exited_before_the_rollout_does_not_become_a_crash_loop() {
        try (Run run = new Run()) {
            run.prepare();
            Namespace shop = run.namespaces.get(0);
            Instance instance = new Instance(run, Actor.CAL, shop, Map.of());
            assertThat(instance.poll()).isTrue();
            instance.close();
            JsonObject plan = Run.body(Map.of("pool.max", "1")).put("steps", new JsonArray().add("all"));
            String rollout = shop.path() + "/rollouts/"
                    + run.inspect("POST", shop.path() + "/rollouts", plan)
                            .json()
                            .getInteger("number");
            assertThat(new Instance(run, Actor.BOB, shop, Map.of("zone", "a")).poll())
                    .isTrue();

            for (int round = 0; round < 12; round++) {
                List<String> rules = round % 2 == 0 ? List.of() : List.of("read shop/");
                JsonObject role = new JsonObject().put("rules", new JsonArray(rules));
                assertThat(run.inspect("PUT", "/api/v1/access/roles/of-cal", role)
                                .isSuccess())
                        .isTrue();
                run.server.clock.advance(2_000);
            }

            Response status = run.inspect(rollout);
            assertThat(status.json().getString("state")).as(status.text()).isEqualTo("running");
        }
    }
}
