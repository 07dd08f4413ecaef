package io.latchkey.migration.zookeeper.live;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reports an unresponsive cluster to the operator, with the duration, the cause and advice. */
final class OutageReporter {
    private static final long FIRST_SECONDS = 3;
    private static final long PAUSE_SECONDS_MAX = 60;

    private final EnsembleConnection remote;
    private final Consumer<String> output;
    private long beginNanos;
    /** The time of the next report, or 0 while connected. */
    private long nextSeconds;

    OutageReporter(EnsembleConnection remote, Consumer<String> output) {
        this.remote = remote;
        this.output = output;
    }

    /** Call periodically. */
    void check() {
        if (remote.isConnected()) {
            if (nextSeconds > FIRST_SECONDS) {
                output.accept(remote.name + " is responding again");
            }
            nextSeconds = 0;
            return;
        }
        long now = System.nanoTime();
        if (nextSeconds == 0) {
            beginNanos = now;
            nextSeconds = FIRST_SECONDS;
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(now - beginNanos);
        if (seconds >= nextSeconds) {
            output.accept(String.format(
                    "waiting for %s for %d s (%s). The copy resumes when it responds; press Ctrl-C to abort",
                    remote.describe(), seconds, remote.connectionError()));
            nextSeconds = seconds + Math.min(seconds, PAUSE_SECONDS_MAX);
        }
    }
}
