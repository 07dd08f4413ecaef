package io.latchkey.cli.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Inspects and stops the processes of a user's shell command. */
public final class ProcessTree {
    private static final Duration KILL_GRACE = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 20;

    // Positions in /proc/PID/stat, counted from the end of the program's name.
    private static final int STATE_FIELD = 1;
    private static final int SESSION_FIELD = 4;
    private static final int THREADS_FIELD = 18;

    private ProcessTree() {}

    /**
     * Sends the termination signal, and kills the processes that ignore it, even if their shell has exited. Returns once all
     * have exited or have been killed. An interrupt ends the grace period.
     */
    public static void terminate(Process shell) {
        List<ProcessHandle> all =
                Stream.concat(Stream.of(shell.toHandle()), shell.descendants()).toList();
        all.forEach(ProcessHandle::destroy);
        long end = System.nanoTime() + KILL_GRACE.toNanos();
        try {
            while (all.stream().anyMatch(ProcessTree::isRunning) && System.nanoTime() - end < 0) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        all.forEach(ProcessHandle::destroyForcibly);
    }

    /**
     * Unlike {@link ProcessHandle#isAlive}, this is false for a zombie. A JVM that is PID 1 inherits orphans and never reaps
     * them. A process whose main thread has exited has the same state, but other threads.
     */
    public static boolean isRunning(ProcessHandle process) {
        String[] stat = stat(process);
        boolean zombie =
                stat.length > THREADS_FIELD && stat[STATE_FIELD].equals("Z") && stat[THREADS_FIELD].equals("1");
        return !zombie && process.isAlive();
    }

    /** Returns the ID of the Unix session, or an empty string if it is unknown. */
    public static String session(ProcessHandle process) {
        String[] stat = stat(process);
        return stat.length > SESSION_FIELD ? stat[SESSION_FIELD] : "";
    }

    private static String[] stat(ProcessHandle process) {
        String stat = procFile(process, "stat");
        return stat.substring(stat.lastIndexOf(')') + 1).split(" ", -1);
    }

    /** Returns a file of the process in {@code /proc}, or an empty string if it is unavailable. */
    public static String procFile(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // The process has exited or belongs to another user, or this system has no /proc.
        }
    }
}
