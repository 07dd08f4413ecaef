package io.latchkey.cli.locks;

import io.latchkey.cli.support.Background;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandJvmOptions;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.ProcessTree;
import io.latchkey.client.LockClient;
import io.latchkey.client.LossReason;
import io.latchkey.zab.platform.Platform;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a user's command while a lock or leadership is held. From creation until it is closed, it handles Ctrl-C and
 * SIGTERM by terminating the command, releasing the lock and closing the client, so that other clients need not wait
 * for a session timeout.
 *
 * <p>The command ends before its successor starts: this class releases the lock only after the command has ended, and
 * after a loss, it kills the command within the client's {@linkplain LockClient#stopTime stop time}.
 */
public final class LockedProcessRunner implements AutoCloseable {
    private static final long RELEASE_MILLIS = 5_000;
    private static final long SAMPLE_MILLIS = 1_000;

    private final LockClient client;
    private final LockedProcessOptions options;
    private final Consumer<String> output;
    private final Thread onSignal = new Thread(this::end, "latchkey-stop");
    /** Held while the command is being started or stopped. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile boolean terminating;
    private @Nullable Running running;

    /**
     * The lock or leadership held while the command runs.
     *
     * @param what a display name, such as "the lock a"
     * @param variables additions to the command's environment
     * @param lost completes if it is lost
     * @param release releases it
     */
    record HeldResource(
            String what,
            Map<String, String> variables,
            CompletableFuture<LossReason> lost,
            Supplier<CompletionStage<Boolean>> release) {}

    private record Running(ChildCommand child, HeldResource held, Duration killAfterLoss) {}

    /**
     * Installs the signal handling.
     *
     * @param client closed together with this object
     * @param output receives messages for the user
     */
    LockedProcessRunner(LockClient client, LockedProcessOptions options, Consumer<String> output) {
        this.client = client;
        this.options = options;
        this.output = output;
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    /**
     * Runs a command until it exits or the lock is lost, and then releases the lock. Returns one of {@link ExitCode}.
     */
    int run(List<String> command, HeldResource held) throws InterruptedException {
        try {
            Running started = start(command, held);
            return started == null ? ExitCode.INTERRUPTED : follow(started);
        } finally {
            // After a signal, the command's descendants can still be in their grace period.
            lock.lock();
            try {
                release(held);
            } finally {
                lock.unlock();
            }
        }
    }

    /** Returns whether this process is terminating, which explains any failure from then on. */
    boolean terminating() {
        return terminating;
    }

    /** Returns null if this process is terminating. */
    private @Nullable Running start(List<String> command, HeldResource held) {
        lock.lock();
        try {
            if (terminating) {
                return null;
            }
            Duration killAfterLoss = options.killAfterLoss(client);
            ChildCommand child =
                    ChildCommand.start(command, options.withScope(held.variables()), options.killAfterDeath(client));
            running = new Running(child, held, killAfterLoss);
            return running;
        } finally {
            lock.unlock();
        }
    }

    private int follow(Running current) throws InterruptedException {
        ChildCommand child = current.child();
        HeldResource held = current.held();
        CompletableFuture<Integer> exit = Background.exitOf(child.process());
        await(child, CompletableFuture.anyOf(exit, held.lost()));
        if (!held.lost().isDone()) {
            return finish(current);
        }
        String lost = "LOST " + held.what() + " (" + held.lost().join() + "): ";
        if (options.onLost == LockedProcessOptions.OnLost.warn) {
            output.accept(lost + "another client may hold it now");
            await(child, exit);
            return finish(current);
        }
        output.accept(lost + "terminating the command"
                + (current.killAfterLoss().equals(options.killAfter)
                        ? ""
                        : " within " + LockedProcessOptions.exact(current.killAfterLoss())
                                + ", because the server's maximum session timeout does not cover --kill-after"));
        stop(current);
        return ExitCode.LOST;
    }

    private void await(ChildCommand child, CompletableFuture<?> event) throws InterruptedException {
        while (!Background.completesWithin(event, SAMPLE_MILLIS)) {
            lock.lock();
            try {
                child.processes.sample(child.process().toHandle());
            } finally {
                lock.unlock();
            }
        }
    }

    /** Returns the exit code. Only a command that has finished its work may leave processes behind. */
    private int finish(Running current) throws InterruptedException {
        ChildCommand child = current.child();
        lock.lock();
        try {
            if (terminating || child.signals.stopped(child.process())) {
                stop(current);
            } else {
                child.end();
            }
        } finally {
            lock.unlock();
        }
        return child.process().exitValue();
    }

    /** Terminates the command, or waits until another thread has done so. */
    private void stop(Running current) throws InterruptedException {
        lock.lock();
        try {
            if (!current.child().ended) {
                CompletableFuture<Boolean> graceEnd = Background.endAfter(new CompletableFuture<>(), options.killAfter);
                var unused = current.held()
                        .lost()
                        .thenCompose(reason -> Background.endAfter(graceEnd, current.killAfterLoss()));
                current.child().stop(graceEnd).forEach(this::reportSurvivor);
            }
        } finally {
            lock.unlock();
        }
    }

    private void reportSurvivor(ProcessHandle survivor) {
        output.accept("cannot terminate process " + survivor.pid()
                + ", which belongs to another user and is STILL RUNNING"
                + survivor.info().command().map(command -> ": " + command).orElse(""));
    }

    private void end() {
        Running current;
        terminating = true; // No further command is started.
        lock.lock();
        try {
            current = running;
        } finally {
            lock.unlock();
        }
        try {
            if (current != null) {
                stop(current);
                release(current.held());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.close();
    }

    /** Releases the lock and waits briefly for confirmation. Otherwise it is released when the session ends. */
    private static void release(HeldResource held) throws InterruptedException {
        CompletionStage<Boolean> released = held.release().get();
        try {
            released.toCompletableFuture().get(RELEASE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return; // The client keeps retrying until it is closed, which ends the session and releases the lock.
        }
    }

    @Override
    public void close() {
        client.close();
        try {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        } catch (IllegalStateException e) {
            return; // A signal is already terminating this process, and the shutdown hook does the rest.
        }
    }

    /** A user's command that inherits this process's terminal. Guarded by the runner's lock. */
    public static final class ChildCommand {
        private final Process process;
        private final Watchdog watch;
        private final CommandProcesses processes;
        private final JobSignals signals;
        private boolean ended;

        private ChildCommand(Process process, String runId, Watchdog watch, JobSignals signals) {
            this.process = process;
            this.processes = new CommandProcesses(runId, List.of(process.toHandle()));
            this.signals = signals;
            this.watch = watch;
        }

        /**
         * Starts a command.
         *
         * @param variables additions to its environment
         * @param afterDeath the grace period if this process crashes
         */
        public static ChildCommand start(List<String> command, Map<String, String> variables, Duration afterDeath) {
            ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
            CommandJvmOptions.restoreVariables(builder);
            builder.environment().putAll(variables);
            String runId = Long.toHexString(ThreadLocalRandom.current().nextLong());
            builder.environment().put(CommandProcesses.marker(runId), "1");
            JobSignals signals = new JobSignals();
            Watchdog watch = Watchdog.start(afterDeath, runId);
            try {
                ChildCommand child = new ChildCommand(builder.start(), runId, watch, signals);
                watch.watch(List.of(child.process.toHandle()));
                return child;
            } catch (IOException e) {
                watch.end();
                signals.close();
                throw new CliException("cannot run " + command.get(0) + ": " + describeFailure(command.get(0), e));
            }
        }

        Process process() {
            return process;
        }

        /** Stops guarding the command. Any remaining processes continue. */
        private void end() {
            ended = true;
            watch.end();
            signals.close();
        }

        /** Strips the program name and error number from Java's message. */
        private static String describeFailure(String program, IOException failure) {
            String message = String.valueOf(failure.getMessage());
            if (message.matches("(?s).*error[=:] ?2\\b.*")) {
                return "program not found; check its name, "
                        + (Platform.current().hasShell()
                                ? "$PATH, and the #! line if it is a script"
                                : "including the extension of a script, as in npm.cmd; shell built-ins require 'cmd /c'");
            }
            if (!message.matches("(?s).*error[=:] ?13\\b.*")) {
                return message;
            }
            // A search of the PATH also fails with this error if one of its directories is inaccessible.
            return program.contains("/")
                    ? "permission denied; is it executable (chmod +x)?"
                    : "permission denied; program not found in an accessible $PATH directory, or not executable (chmod +x)";
        }

        /**
         * Terminates all processes of the command, even if the command itself has exited.
         *
         * @param graceEnd completes when they must be killed
         * @return the processes that belong to another user and cannot be terminated
         */
        List<ProcessHandle> stop(CompletableFuture<?> graceEnd) throws InterruptedException {
            List<ProcessHandle> survivors = processes.terminate(graceEnd, watch::watch);
            end();
            return survivors;
        }
    }

    /**
     * A watchdog that terminates the command if this process dies abruptly, for example through the OOM killer, because
     * the lock then passes to another client. A small shell script waits for its input to close, which happens when
     * this process exits. Without a shell, {@link WatchdogProgram} is used.
     */
    record Watchdog(Process watcher) {
        /** The message that makes the watchdog exit. */
        static final String OVER = "over";

        private static final String SCRIPT = "keeper-watch.sh";
        /** Leaves the job's process group, whose SIGKILL would end the watchdog but can miss the command's processes. */
        private static final String DETACH = "command -v setsid && exec setsid \"$@\"; exec \"$@\"";

        /**
         * Starts the watchdog before the command.
         *
         * @param killAfter the grace period for the command and its descendants
         */
        static Watchdog start(Duration killAfter, String runId) {
            String seconds = Long.toString(Math.max(1, killAfter.toSeconds()));
            try {
                ProcessBuilder builder = Platform.current().hasShell()
                        ? new ProcessBuilder(shellCommand(seconds, runId))
                        : new ProcessBuilder(javaCommand(seconds, runId)).redirectOutput(Redirect.DISCARD);
                Process started = builder.redirectError(Redirect.DISCARD).start();
                try (InputStream output = started.getInputStream()) {
                    output.readAllBytes(); // The script closes it once the job's signals cannot end it.
                }
                return new Watchdog(started);
            } catch (IOException e) {
                throw new CliException("cannot start the watchdog process for the command: " + e.getMessage());
            }
        }

        static List<String> shellCommand(String seconds, String runId) throws IOException {
            try (InputStream script = Watchdog.class.getResourceAsStream(SCRIPT)) {
                if (script == null) {
                    throw new IllegalStateException("resource " + SCRIPT + " is missing from the jar");
                }
                String text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
                String session = ProcessTree.session(ProcessHandle.current());
                return List.of("sh", "-c", DETACH, "sh", "sh", "-c", text, "latchkey-watch", seconds, runId, session);
            }
        }

        /** Returns a command line for the same JVM with minimal resources. */
        static List<String> javaCommand(String seconds, String runId) throws IOException {
            String java = ProcessHandle.current().info().command().orElse("java");
            URL program = Watchdog.class.getProtectionDomain().getCodeSource().getLocation();
            try {
                String classPath = Path.of(program.toURI()).toString();
                String main = WatchdogProgram.class.getName();
                return List.of(
                        java,
                        "-Xmx16m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        main,
                        seconds,
                        runId);
            } catch (URISyntaxException e) {
                throw new IOException("invalid jar location " + program, e);
            }
        }

        /**
         * Makes the watchdog terminate these processes if this one dies. A later call lists processes whose grace period
         * has started, and which get no further one.
         */
        void watch(List<ProcessHandle> processes) {
            send(processes.stream().map(each -> Long.toString(each.pid())).collect(Collectors.joining(" ")));
        }

        /** Stops the watchdog once the command has exited. */
        void end() {
            send(OVER);
        }

        private void send(String word) {
            OutputStream watcherInput = watcher.getOutputStream();
            try {
                watcherInput.write((word + "\n").getBytes(StandardCharsets.UTF_8));
                watcherInput.flush();
            } catch (IOException e) {
                watcher.destroy(); // The watchdog was killed and cannot receive the message.
            }
        }

        /** The equivalent of {@code keeper-watch.sh} in a separate process, for systems without a shell. */
        static final class WatchdogProgram {
            private WatchdogProgram() {}

            /** @param args the grace period in seconds, and the ID in the marker variable */
            public static void main(String[] args) throws IOException, InterruptedException {
                ignoreSignalsUntil(Thread.currentThread());
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
                List<String> lines = new ArrayList<>();
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    if (line.equals(Watchdog.OVER)) {
                        return;
                    }
                    lines.add(line);
                }
                List<ProcessHandle> all = lines.reversed().stream()
                        .limit(1)
                        .flatMap(line -> Stream.of(line.split(" ", -1)))
                        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                        .toList();
                Duration grace = Duration.ofSeconds(lines.size() > 1 ? 0 : Long.parseLong(args[0]));
                new CommandProcesses(args[1], all)
                        .terminate(Background.endAfter(new CompletableFuture<>(), grace), left -> {});
            }

            /**
             * Survives Ctrl-C, which reaches every process on the console, because the watched process may still need
             * the watchdog.
             */
            private static void ignoreSignalsUntil(Thread watching) {
                Runtime.getRuntime()
                        .addShutdownHook(new Thread(
                                () -> {
                                    try {
                                        watching.join();
                                    } catch (InterruptedException e) {
                                        Thread.currentThread().interrupt();
                                    }
                                },
                                "latchkey-stay"));
            }
        }
    }
}
