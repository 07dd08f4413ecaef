package io.latchkey.zab.disk;

import io.latchkey.zab.storage.ChildJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** One run of a {@link LoadedServer} process, tracked through its standard output. */
final class ServerRun implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 300;

    private final Process process;
    private final Thread reader;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Long> recovered = new CompletableFuture<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition change = lock.newCondition();
    private volatile long acknowledged = -1;
    private volatile boolean ended;
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private volatile @Nullable String stopReason;

    ServerRun(Class<? extends LoadedServer> server, Path dir, String... flags) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(dir.toString()));
        arguments.addAll(List.of(flags));
        process = ChildJvm.start(server, arguments.toArray(String[]::new));
        reader = new Thread(this::read, "life-" + process.pid());
        reader.start();
    }

    private void read() {
        try (var lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                parseLine(line.split(" ", 2));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            IllegalStateException end = new IllegalStateException("the server exited early: " + stopReason);
            started.completeExceptionally(end);
            recovered.completeExceptionally(end);
            updateAndSignal(() -> ended = true);
        }
    }

    private void parseLine(String[] words) {
        switch (words[0]) {
            case "begins" -> started.complete(null);
            case "recovered" -> recovered.complete(Long.valueOf(words[1]));
            case "acked" -> updateAndSignal(() -> acknowledged = Long.parseLong(words[1]));
            case "stopped" -> stopReason = words[1];
            default -> log.add(String.join(" ", words));
        }
    }

    private void updateAndSignal(Runnable update) {
        lock.lock();
        try {
            update.run();
            change.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the server is about to open its storage. */
    void awaitStart() {
        started.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Waits until the given write is acknowledged. */
    void awaitAcknowledged(long number) throws InterruptedException {
        lock.lock();
        try {
            long left = TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
            while (acknowledged < number && !ended && left > 0) {
                left = change.awaitNanos(left);
            }
            if (acknowledged < number) {
                throw new IllegalStateException("the server acknowledged only " + acknowledged + ": " + stopReason);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the server serves or exits, and returns whether it served. */
    boolean serves() {
        try {
            recovered();
            return true;
        } catch (CompletionException e) {
            return false;
        }
    }

    /** Returns the last write that was recovered, together with all earlier ones, or -1 if there was none. */
    long recovered() {
        return recovered.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Returns the last acknowledged write, or -1 if there is none yet. */
    long acknowledged() {
        return acknowledged;
    }

    /** Returns the reason for a fatal stop, if the server printed one. */
    @Nullable
    String stopReason() {
        return stopReason;
    }

    void kill() {
        // Process.destroyForcibly() would close the output that has not been read yet.
        process.toHandle().destroyForcibly();
    }

    /** Waits until the process has exited and all its output is read, and returns the exit code. */
    int await() throws InterruptedException {
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("the process did not exit");
        }
        reader.join();
        return process.exitValue();
    }

    /** Returns the server's log output. */
    String log() {
        return String.join("\n", log);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
