package io.latchkey.testing.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class AlertCheckTest {
    private static Scrape denials(int second, double count) {
        return new Scrape(
                TimeUnit.SECONDS.toNanos(second),
                Map.of(1, Map.of("latchkey_serving", 1.0, "latchkey_permission_denials_total", count)));
    }

    @Test
    void missing_false_and_stuck_alerts_are_violations(@TempDir Path dir) throws Exception {
        Tools.require("promtool");
        List<Scrape> scrapes = List.of(denials(0, 0), denials(3, 5));
        AlertCheck check = new AlertCheck();
        for (Scrape steady : scrapes) {
            // The denials continue in the first replay, and stop in the second.
            Replay replay = new Replay(scrapes, steady, Instant.EPOCH);
            check.performed(Operation.PUBLISH, replay);
            check.repaired(Operation.REMOVE_LOCK_RULE, replay);
            check.lasted(Operation.REMOVE_LOCK_RULE, replay);
        }

        check.evaluate(Repository.DISTRIBUTION.resolve("monitoring/alerts.yaml"), dir);

        assertThat(check.result.violations())
                .map(violation -> violation.message().replaceFirst("(?s);.*", ""))
                .containsExactly(
                        "an alert fires for publish",
                        "an alert keeps firing after remove-lock-rule",
                        "LatchkeyPermissionDenied does not fire if remove-lock-rule lasts");
    }
}
