package io.latchkey.cli;

import io.latchkey.cli.server.ServerLauncher;
import io.latchkey.cli.support.CommandJvmOptions;
import io.latchkey.cli.support.CommandOutput;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.HttpClients;
import io.latchkey.server.ProcessContext;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entry point, and the only class that reads the platform's environment or exits the process. */
public final class Main {
    private Main() {}

    /** @param args a command and its options; {@code --help} lists them */
    public static void main(String[] args) {
        if (List.of(args).equals(List.of(CommandJvmOptions.FLAG))) {
            // The JVM reads an argument file in the platform's encoding.
            System.out.print(CommandJvmOptions.select(System.getenv(), Main::warn));
            System.exit(System.out.checkError() ? StandardOutput.FAILED : ExitCode.OK);
        }
        disableAnsiForPipes();
        // Otherwise picocli searches the jar for Groovy, which takes a twentieth of a short command.
        System.setProperty("picocli.disable.closures", "true");
        ProcessContext context = new ProcessContext(
                Map.copyOf(System.getenv()),
                userName(),
                Path.of("").toAbsolutePath(),
                System.in,
                Main::relaunch,
                action -> Runtime.getRuntime().addShutdownHook(new Thread(action, "latchkey-shutdown")));
        int code = List.of(args).equals(List.of(TrainingRun.FLAG)) ? train(context) : run(context, args);
        HttpClients.stopAll();
        System.exit(code);
    }

    private static void warn(String message) {
        PrintWriter err = new CommandOutput(new StandardWriter(System.err, 2));
        err.println("latchkey: " + message);
        err.flush();
    }

    /**
     * Disables terminal detection on Windows if TERM is set, as in Git Bash, where picocli mistakes pipes for
     * terminals.
     */
    @SuppressWarnings("SystemConsoleNull") // The same check that picocli uses.
    private static void disableAnsiForPipes() {
        if (System.console() == null && System.getenv("CLICOLOR_FORCE") == null) {
            System.setProperty("picocli.ansi", "false");
        }
    }

    /** Returns the current user. Java reports "?" if the name is unknown. */
    private static String userName() {
        String name = System.getProperty("user.name", "");
        return name.equals("?") ? "" : name;
    }

    private static int train(ProcessContext context) {
        TrainingRun.run(args -> run(TrainingRun.isolate(context), args));
        return ExitCode.OK;
    }

    private static int run(ProcessContext context, String[] args) {
        PrintWriter err = new StandardWriter(System.err, 2);
        Integer plain = ServerLauncher.runIfSimple(context, new CommandOutput(err), args);
        if (plain != null) {
            return plain;
        }
        // Jackson needs this class, whose initializer takes a twentieth of a short command to compute powers of five.
        Thread.ofPlatform().daemon().start(() -> Objects.requireNonNull(BigDecimal.ONE));
        StandardOutput output = new StandardOutput();
        PrintWriter out = new StandardWriter(output, 1);
        int code = LatchkeyCommand.execute(
                LatchkeyCommand.commandLine(context, args).setOut(out).setErr(err), args);
        out.flush();
        return output.exitCode(code, new CommandOutput(err));
    }

    /**
     * Returns the command that relaunches this program with the same JVM and options. A jar is launched as a jar,
     * because its manifest opens required packages.
     */
    private static List<String> relaunch() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        String classPath = System.getProperty("java.class.path");
        if (classPath.endsWith(".jar") && classPath.indexOf(File.pathSeparatorChar) < 0) {
            command.addAll(List.of("-jar", Path.of(classPath).toAbsolutePath().toString()));
        } else {
            command.addAll(List.of("-cp", classPath, Main.class.getName()));
        }
        return List.copyOf(command);
    }

    /** Writes UTF-8 regardless of the locale, so that a script under LANG=C gets the published value. */
    private static final class StandardWriter extends PrintWriter implements CommandOutput.Device {
        private static final int FILE_TYPE = 0xf000;
        private static final int CHARACTER_DEVICE = 0x2000;

        private final int descriptor;

        StandardWriter(OutputStream output, int descriptor) {
            super(new OutputStreamWriter(output, StandardCharsets.UTF_8), true);
            this.descriptor = descriptor;
        }

        /** Prefers the file type to {@link System#console}, which is null whenever standard input is redirected. */
        @Override
        @SuppressWarnings("SystemConsoleNull")
        public boolean isTerminal() {
            try {
                Path output = Path.of("/dev/fd/" + descriptor);
                int mode = (Integer) Files.getAttribute(output, "unix:mode");
                return (mode & FILE_TYPE) == CHARACTER_DEVICE && !Files.isSameFile(output, Path.of("/dev/null"));
            } catch (IOException | UnsupportedOperationException e) {
                return System.console() != null; // Windows has no /dev/fd.
            }
        }
    }

    /**
     * Standard output that records write failures, which {@code System.out} swallows, so that a command cannot succeed
     * with lost output.
     */
    private static final class StandardOutput extends FilterOutputStream {
        private static final int FAILED = 1;
        /** The shell's exit code for a process that writes to a closed pipe. */
        private static final int BROKEN_PIPE = 141;

        private @Nullable IOException failure;

        StandardOutput() {
            this(new FileOutputStream(FileDescriptor.out));
        }

        StandardOutput(OutputStream out) {
            super(new BufferedOutputStream(out));
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                out.write(bytes, from, length);
            } catch (IOException e) {
                throw recordFailure(e);
            }
        }

        @Override
        public void flush() throws IOException {
            try {
                out.flush();
            } catch (IOException e) {
                throw recordFailure(e);
            }
        }

        private IOException recordFailure(IOException e) {
            failure = failure == null ? e : failure;
            return e;
        }

        /**
         * Returns the exit code, taking write failures into account.
         *
         * @param code the command's own exit code
         * @param err receives a message if output was lost, except for a closed pipe
         */
        int exitCode(int code, PrintWriter err) {
            IOException lost = failure;
            if (lost == null) {
                return code;
            }
            String reason = String.valueOf(lost.getMessage());
            if (reason.contains("Broken pipe")) {
                return code == 0 ? BROKEN_PIPE : code;
            }
            err.println("latchkey: cannot write to standard output: " + reason);
            err.flush();
            return code == 0 ? FAILED : code;
        }
    }
}
