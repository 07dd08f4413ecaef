package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.support.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeprecatedOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "tokens list, --non-expiring, --without-end",
        "tokens list, --orphaned, --maker-gone",
        "namespace, --keys, --nodes",
        "dev, --servers, --nodes",
        "dev, --adapters, --clients-of",
        "server, --http-adapters, --http-clients-of",
        "server, --peers-tls-ca, --peers-tls-authority"
    })
    void help_shows_only_the_current_name(String command, String current, String deprecated) {
        assertThat(CliRun.of((command + " --help").split(" ")).out())
                .contains(current)
                .doesNotContain(deprecated);
    }

    @Test
    void deprecated_flag_sets_the_renamed_setting() {
        assertThat(CliRun.of("config", "--effective", "--http-clients-of", "apollo")
                        .out())
                .contains("adapters: [\"apollo\"]");
    }

    @Test
    void both_flags_of_one_setting_are_a_usage_error() {
        CliRun run = CliRun.of("config", "--http-clients-of", "apollo", "--http-adapters", "nacos");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("--http-clients-of", "--http-adapters");
    }
}
