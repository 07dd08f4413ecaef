package io.latchkey.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.zab.testing.FuzzTarget;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the fuzz targets without Jazzer. A target whose seeds are rejected would no longer reach its decoders. */
class FuzzerTest {
    static List<String> targets() {
        return Fuzzer.TARGETS;
    }

    @ParameterizedTest
    @MethodSource("targets")
    void every_seed_is_accepted(String name, @TempDir Path scratch) throws Exception {
        FuzzTarget target = Fuzzer.of(name, scratch).target;
        assertThat(target.seeds()).isNotEmpty();
        for (byte[] seed : target.seeds()) {
            assertThat(target.parser().accepts(seed))
                    .as(HexFormat.of().formatHex(seed))
                    .isTrue();
        }
    }

    @Test
    void the_script_runs_every_target() {
        assertThat(Repository.ROOT.resolve("bin/latchkey-fuzz"))
                .content()
                .contains("(" + String.join(" ", Fuzzer.TARGETS) + ")");
    }
}
