package io.latchkey.cli.locks;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command of the user while something is held. It handles signals (Ctrl-C, SIGTERM) from its creation until it
 * is closed: first the command ends, then the lock is given back, then the client is closed. So nobody has to wait
 * until a session times out.
 */
public final class LockedProcessRunner implements AutoCloseable {
    private static final long RELEASE_MILLIS = 5_000;

    private final LockClient client;
    private final LockedProcessOptions options;
    private final Consumer<String> say;
    private final Thread onSignal = new Thread(this::end, "latchkey-stop");
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean ending;
    private volatile @Nullable Running running;

    /**
     * What is held while the command runs.
     *
     * @param what      its name for people, such as "the lock a"
     * @param variables for the command's environment
     * @param lost      completes if it is lost
     * @param release   gives it back
     */
    record Held(
            String what,
            Map<String, String> variables,
            CompletableFuture<LossReason> lost,
            Supplier<CompletionStage<Boolean>> release) {}

    private record Running(ChildCommand child, Held held) {}

    /**
     * Begins to listen to signals.
     *
     * @param client is closed together with this object
     * @param say    tells people
     */
    LockedProcessRunner(LockClient client, LockedProcessOptions options, Consumer<String> say) {
        this.client = client;
        this.options = options;
        this.say = say;
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    /** Runs a command to its end, or until the hold is lost; gives the hold back. Returns one of {@link ExitCode}. */
    int run(List<String> command, Held held) throws InterruptedException {
        try {
            ChildCommand child = start(command, held);
            return child == null ? ExitCode.INTERRUPTED : follow(child, held);
        } finally {
            release(held);
        }
    }

    /** Whether this process was told to end. Then this is the reason of everything that fails now. */
    boolean ending() {
        return ending;
    }

    /** Null if this process is ending. */
    private @Nullable ChildCommand start(List<String> command, Held held) {
        lock.lock();
        try {
            if (ending) {
                return null;
            }
            ChildCommand child =
                    ChildCommand.start(command, held.variables(), options.killAfter, options.killAfterDeath());
            running = new Running(child, held);
            return child;
        } finally {
            lock.unlock();
        }
    }

    private int follow(ChildCommand child, Held held) throws InterruptedException {
        try {
            CompletableFuture.anyOf(child.process().onExit(), held.lost()).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the exit and loss futures never fail", e);
        }
        if (!held.lost().isDone()) {
            return child.process().waitFor();
        }
        String lost = "LOST " + held.what() + " (" + held.lost().join() + "): ";
        if (options.onLost == LockedProcessOptions.OnLost.warn) {
            say.accept(lost + "another client may hold it now");
            return child.process().waitFor();
        }
        say.accept(lost + "terminating the command");
        stop(child);
        return ExitCode.LOST;
    }

    private void stop(ChildCommand child) throws InterruptedException {
        for (ProcessHandle survivor : child.stop()) {
            say.accept("cannot terminate process " + survivor.pid()
                    + ", which belongs to another user and is STILL RUNNING"
                    + survivor.info().command().map(command -> ": " + command).orElse(""));
        }
    }

    private void end() {
        lock.lock();
        try {
            ending = true; // no command is started from now on
        } finally {
            lock.unlock();
        }
        Running current = running;
        try {
            if (current != null) {
                if (current.child().process().isAlive()) {
                    stop(current.child());
                }
                release(current.held());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.close();
    }

    /**
     * Gives the lock back, and waits a moment for the servers to confirm. If they don't, it is given back when the
     * session ends.
     */
    private static void release(Held held) throws InterruptedException {
        CompletionStage<Boolean> released = held.release().get();
        try {
            released.toCompletableFuture().get(RELEASE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return; // the client goes on trying until it is closed; that ends the session, and so the hold
        }
    }

    @Override
    public void close() {
        client.close();
        try {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        } catch (IllegalStateException e) {
            return; // a signal is already ending this process, and its shutdown hook does the rest
        }
    }

    /** A command of the user's that runs with our terminal. Any thread. */
    public record ChildCommand(Process process, Duration killAfter) {
        /**
         * Starts a command.
         *
         * @param variables to add to its environment
         * @param killAfter how long it may take to end when asked to
         * @param afterDeath how long it may take if this program dies
         */
        public static ChildCommand start(
                List<String> command, Map<String, String> variables, Duration killAfter, Duration afterDeath) {
            ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
            builder.environment().putAll(variables);
            KeeperWatch watch = KeeperWatch.start(afterDeath);
            try {
                Process process = builder.start();
                watch.over(process.pid());
                var unused = process.onExit().thenRun(watch::end);
                return new ChildCommand(process, killAfter);
            } catch (IOException e) {
                watch.end();
                throw new CliException("cannot run " + command.get(0) + ": " + why(e));
            }
        }

        /** Java names the program once more, and the system's number for the error. */
        private static String why(IOException failure) {
            String message = String.valueOf(failure.getMessage());
            if (message.matches("(?s).*error[=:] ?2\\b.*")) {
                return "program not found; check its name, "
                        + (Platform.present().hasShell()
                                ? "$PATH, and the #! line if it is a script"
                                : "including the extension of a script, as in npm.cmd; shell built-ins require 'cmd /c'");
            }
            return message.matches("(?s).*error[=:] ?13\\b.*")
                    ? "permission denied; is it executable (chmod +x)?"
                    : message;
        }

        /**
         * Ends the command and all processes that it has started.
         *
         * @return those that can't be ended, since they belong to another user
         */
        List<ProcessHandle> stop() throws InterruptedException {
            return KeeperWatch.endAll(process.toHandle(), killAfter);
        }
    }

    /**
     * Ends a command when this program dies without being able to do it, as by the kernel's out-of-memory killer: the
     * lock goes to somebody else then. A small shell waits for the end of its input, which comes with the end of this
     * process; where there is no shell, {@link KeeperProgram}.
     */
    record KeeperWatch(Process watcher) {
        /** What it hears when there is nothing to watch any more. */
        static final String OVER = "over";

        private static final String SCRIPT = "keeper-watch.sh";

        /**
         * Starts it, before there is a command.
         *
         * @param killAfter how long the command and what it has started may take to end
         */
        static KeeperWatch start(Duration killAfter) {
            String seconds = Long.toString(Math.max(1, killAfter.toSeconds()));
            try {
                return new KeeperWatch(
                        new ProcessBuilder(Platform.present().hasShell() ? inShell(seconds) : inJava(seconds))
                                .redirectOutput(Redirect.DISCARD)
                                .redirectError(Redirect.DISCARD)
                                .start());
            } catch (IOException e) {
                throw new CliException("cannot start the watchdog process for the command: " + e.getMessage());
            }
        }

        private static List<String> inShell(String seconds) throws IOException {
            try (InputStream script = KeeperWatch.class.getResourceAsStream(SCRIPT)) {
                if (script == null) {
                    throw new IllegalStateException("resource " + SCRIPT + " is missing from the jar");
                }
                String text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
                return List.of("sh", "-c", text, "latchkey-watch", seconds);
            }
        }

        /** The same Java as this, with as little as it can do with. */
        static List<String> inJava(String seconds) throws IOException {
            String java = ProcessHandle.current().info().command().orElse("java");
            URL program =
                    KeeperWatch.class.getProtectionDomain().getCodeSource().getLocation();
            try {
                String classPath = Path.of(program.toURI()).toString();
                String main = KeeperProgram.class.getName();
                return List.of(
                        java,
                        "-Xmx16m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        main,
                        seconds);
            } catch (URISyntaxException e) {
                throw new IOException("invalid jar location " + program, e);
            }
        }

        /** From now on it ends that process if this one dies. */
        void over(long pid) {
            tell(Long.toString(pid));
        }

        /** There is no command to end any more. */
        void end() {
            tell(OVER);
        }

        private void tell(String word) {
            OutputStream ear = watcher.getOutputStream();
            try {
                ear.write((word + "\n").getBytes(StandardCharsets.UTF_8));
                ear.flush();
            } catch (IOException e) {
                watcher.destroy(); // somebody has killed it, so it can't hear
            }
        }

        /** Does what {@code keeper-watch.sh} does, in a process of its own, where there is no shell. */
        static final class KeeperProgram {
            private KeeperProgram() {}

            /** @param args the seconds that all may take to end */
            public static void main(String[] args) throws IOException, InterruptedException {
                stayUntilEndOf(Thread.currentThread());
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
                String pid = in.readLine();
                if (pid == null || pid.equals(KeeperWatch.OVER) || in.readLine() != null) {
                    return;
                }
                Optional<ProcessHandle> command = ProcessHandle.of(Long.parseLong(pid));
                if (command.isPresent()) {
                    endAll(command.get(), Duration.ofSeconds(Long.parseLong(args[0])));
                }
            }

            /**
             * Ctrl-C reaches all programs at a console, and the one that is watched may need this one until it has
             * ended.
             */
            private static void stayUntilEndOf(Thread watching) {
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

        /**
         * Asks a process and all that it has started to end (SIGTERM), but for those that have detached themselves, as
         * daemons do, and kills them (SIGKILL) if they take too long. Windows knows no asking.
         *
         * @return those that can't be ended, since they belong to another user; all others have ended
         */
        static List<ProcessHandle> endAll(ProcessHandle root, Duration killAfter) throws InterruptedException {
            // Looks for the processes first: when the command has ended, nothing shows that they were its children. The
            // command is asked to end before them, so that a script does not go on with its next line.
            List<ProcessHandle> all = from(root).toList();
            all.forEach(ProcessHandle::destroy);
            CompletableFuture<?>[] ends =
                    all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
            try {
                CompletableFuture.allOf(ends).get(killAfter.toMillis(), TimeUnit.MILLISECONDS);
                return List.of();
            } catch (ExecutionException e) {
                throw new IllegalStateException("the exit future of a process never fails", e);
            } catch (TimeoutException e) {
                return kill(all);
            }
        }

        private static List<ProcessHandle> kill(List<ProcessHandle> all) {
            List<ProcessHandle> late = all.stream()
                    .filter(ProcessHandle::isAlive)
                    .flatMap(KeeperWatch::from)
                    .distinct()
                    .toList();
            Map<Boolean, List<ProcessHandle>> killed =
                    late.stream().collect(Collectors.partitioningBy(ProcessHandle::destroyForcibly));
            killed.getOrDefault(true, List.of())
                    .forEach(handle -> handle.onExit().join());
            return killed.getOrDefault(false, List.of()).stream()
                    .filter(ProcessHandle::isAlive)
                    .toList();
        }

        private static Stream<ProcessHandle> from(ProcessHandle first) {
            return Stream.concat(Stream.of(first), first.descendants());
        }
    }
}
