package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class RolloutSampleIT {
    @Test
    void the_sample_shows_a_rollback_at_the_second_step(@TempDir Path dir) throws Exception {
        try (Cluster cluster = Cluster.started(dir, 1, "rolloutGraceMs: 3000");
                Program sample = Program.sample(
                        dir.resolve("sample.log"), cluster.server(1), "rollout", "--api", cluster.api(1))) {
            assertThat(sample.awaitExit()).as(sample::output).isZero();
            assertThat(sample.output())
                    .containsSubsequence(
                            "step: 1 of 8 selected",
                            "step: 4 of 8 selected",
                            "rolled back: orders-",
                            "reason: exceeds the database connection limit",
                            "now use 80 connections");
        }
    }
}
