package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.ProcessContext;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/**
 * The result of a command that ran in this process.
 *
 * @param exitCode the exit code
 * @param out standard output
 * @param err standard error
 */
public record CliRun(int exitCode, String out, String err) {
    /** Runs a command without input. */
    public static CliRun of(String... arguments) {
        return withInput("", arguments);
    }

    /** Runs a command with the given text as its standard input. */
    public static CliRun withInput(String input, String... arguments) {
        return withInput(input.getBytes(StandardCharsets.UTF_8), arguments);
    }

    public static CliRun withInput(byte[] input, String... arguments) {
        return run(commandLine(new ByteArrayInputStream(input), arguments), arguments);
    }

    /** Runs a command with these environment variables, and without input. */
    public static CliRun withEnvironment(Map<String, String> environment, String... arguments) {
        ProcessContext context = new ProcessContext(
                environment, "", Path.of("").toAbsolutePath(), InputStream.nullInputStream(), List::of, action -> {});
        return run(LatchkeyCommand.commandLine(context, arguments), arguments);
    }

    private static CliRun run(CommandLine root, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = LatchkeyCommand.execute(
                root.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)), arguments);
        return new CliRun(exitCode, out.toString(), err.toString());
    }

    /** Asserts the exit code of a failed command, and that its standard error contains the given values. */
    public static void assertFails(CliRun run, int exitCode, String... values) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
        assertThat(run.err()).contains(values);
    }

    /** Returns the root command line with the given standard input. Like {@link Main}, it models only the named command. */
    public static CommandLine commandLine(InputStream stdin, String... arguments) {
        return LatchkeyCommand.commandLine(
                new ProcessContext(Map.of(), "", Path.of("").toAbsolutePath(), stdin, List::of, action -> {}),
                arguments);
    }
}
