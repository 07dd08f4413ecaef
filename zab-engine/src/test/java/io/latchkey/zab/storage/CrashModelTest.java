package io.latchkey.zab.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.testing.NewSeeds;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares random histories with random stops, kills and power losses against the in-memory storage. */
class CrashModelTest {
    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void recovery_returns_all_forced_records_and_a_prefix_of_the_unforced_ones(long seed) throws IOException {
        CrashModel model = new CrashModel(dir, seed);
        model.run(100);
        assertThat(model.crashes()).as("seed %d", seed).isPositive();
    }

    @NewSeeds(50)
    void recovery_matches_the_model_for_new_seeds(long seed) throws IOException {
        new CrashModel(dir, seed).run(100);
    }
}
