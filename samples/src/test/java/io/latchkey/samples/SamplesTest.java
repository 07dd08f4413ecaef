package io.latchkey.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Tests the command line. The end-to-end tests run the samples against a server. */
class SamplesTest {
    @Test
    void each_sample_has_examples_in_its_help_and_rejects_invalid_arguments() {
        CommandLine samples = Samples.commandLine();
        assertThat(samples.getSubcommands()).hasSize(15).allSatisfy((name, sample) -> {
            assertThat(sample.getUsageMessage()).contains("Try:", "latchkey-sample " + name, "--help");
            assertThat(usageError(name, "--session")).contains("--session", "Usage: latchkey-sample " + name);
        });
        assertThat(usageError()).contains("Missing required subcommand");
        assertThat(usageError("rwlock", "paint")).contains("expected one of [read, write, downgrade]", "'paint'");
        assertThat(usageError("lock", "--seconds", "-1")).contains("'-1' must be a number of seconds");
        assertThat(usageError("lock", "--server", "a:b:c")).contains("a:b:c");
    }

    private static String usageError(String... arguments) {
        StringWriter err = new StringWriter();
        int exitCode = Samples.commandLine().setErr(new PrintWriter(err)).execute(arguments);
        assertThat(exitCode).as("exit code, with this output: %s", err).isEqualTo(2);
        return err.toString();
    }
}
