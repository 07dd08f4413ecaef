package io.latchkey.testing.e2e;

import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.server.ProcessContext;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The exit code of a command, and its combined standard output and error. */
record CommandResult(int exitCode, String output) {
    /** Runs the command in a separate process, as a shell does. */
    static CommandResult ofProcess(Path dir, List<String> arguments) throws InterruptedException {
        try (Program program = Program.latchkey(dir.resolve("command-" + System.nanoTime()), arguments)) {
            int exitCode = program.awaitExit();
            return new CommandResult(exitCode, program.output());
        }
    }

    /** Runs the command in this process, for cases where another test already covers it as a process. */
    static CommandResult inProcess(List<String> arguments) {
        StringWriter output = new StringWriter();
        ProcessContext context = new ProcessContext(
                Map.of(),
                "tester",
                Path.of("").toAbsolutePath(),
                InputStream.nullInputStream(),
                List::of,
                action -> {});
        String[] words = arguments.toArray(String[]::new);
        int exitCode = LatchkeyCommand.execute(
                LatchkeyCommand.commandLine(context, words)
                        .setOut(new PrintWriter(output, true))
                        .setErr(new PrintWriter(output, true)),
                words);
        return new CommandResult(exitCode, output.toString());
    }
}
