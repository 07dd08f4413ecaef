package io.latchkey.testing.rehearsal;

import io.latchkey.testing.faults.history.History;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The observations of a run, and a file that interleaves them with the operator's commands. Thread-safe. */
final class Transcript implements Closeable {
    final long origin = System.nanoTime();

    private final List<Observation> observations = new ArrayList<>();
    private final Map<String, String> lastLines = new HashMap<>();
    private final PrintWriter file;

    Transcript(Path path) throws IOException {
        file = new PrintWriter(Files.newBufferedWriter(path), true);
    }

    /** Returns the nanoseconds since the start of the run. */
    long now() {
        return System.nanoTime() - origin;
    }

    synchronized void note(String text) {
        text.lines().forEach(line -> file.println(History.format(now()) + " " + line));
    }

    /** Adds an observation. The file omits it if it repeats the previous one of its source. */
    synchronized void add(Observation seen) {
        observations.add(seen);
        String source = seen.application() + " " + (seen.kind() == Observation.Kind.READ ? "view" : seen.subject());
        if (!seen.toString().equals(lastLines.put(source, seen.toString()))) {
            note(seen.toString());
        }
        notifyAll();
    }

    synchronized List<Observation> observations() {
        return List.copyOf(observations);
    }

    /** Returns whether a matching observation ends within the timeout after {@code since}, waiting for it if needed. */
    synchronized boolean await(long since, Duration timeout, Predicate<Observation> condition)
            throws InterruptedException {
        long deadline = since + timeout.toNanos();
        for (int next = 0; ; next++) {
            while (next == observations.size()) {
                if (now() >= deadline) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, deadline - now());
            }
            Observation seen = observations.get(next);
            if (seen.end() >= since && seen.end() <= deadline && condition.test(seen)) {
                return true;
            }
        }
    }

    @Override
    public void close() {
        file.close();
    }
}
