package io.latchkey.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The command line; what the samples do is tested with a server, by the server's integration tests. */
class SamplesTest {
    @Test
    void each_sample_tells_what_to_try_and_what_is_wrong() {
        CommandLine samples = Samples.commandLine();
        assertThat(samples.getSubcommands()).hasSize(15).allSatisfy((name, sample) -> {
            assertThat(sample.getUsageMessage()).contains("Try:", "latchkey-sample " + name, "--help");
            assertThat(refusal(name, "--session")).contains("--session", "Usage: latchkey-sample " + name);
        });
        assertThat(refusal()).contains("Missing required subcommand");
        assertThat(refusal("rwlock", "paint")).contains("expected one of [read, write, downgrade]", "'paint'");
        assertThat(refusal("lock", "--seconds", "-1")).contains("'-1' must be a number of seconds");
        assertThat(refusal("lock", "--server", "a:b:c")).contains("a:b:c");
    }

    private static String refusal(String... arguments) {
        StringWriter said = new StringWriter();
        int exitCode = Samples.commandLine().setErr(new PrintWriter(said)).execute(arguments);
        assertThat(exitCode).as("exit code; it said %s", said).isEqualTo(2);
        return said.toString();
    }
}
