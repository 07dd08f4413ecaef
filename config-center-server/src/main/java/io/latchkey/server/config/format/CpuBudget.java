package io.latchkey.server.config.format;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/**
 * The CPU time that the schema validation of one request may use. It measures CPU time rather than elapsed time, so the
 * verdict does not depend on the load of the machine. One thread at a time.
 */
final class CpuBudget {
    static final Duration PER_REQUEST = Duration.ofSeconds(3);

    private static final int STEPS_PER_CHECK = 256;

    /** Aborts a validation. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExceededException(String message) {
            super(message, null, false, false);
        }
    }

    private final Duration limit;
    private long remainingNanos;
    private long cpuNanosAtStart;

    /** The budget cannot be used up before this time, so until then a check reads only the cheap clock. */
    private long nextMeasurementNanos;

    CpuBudget(Duration limit) {
        this.limit = limit;
        this.remainingNanos = limit.toNanos();
    }

    /** Starts to charge the current thread. */
    void start() {
        cpuNanosAtStart = cpuNanos();
        nextMeasurementNanos = System.nanoTime() + remainingNanos;
    }

    void stop() {
        remainingNanos -= cpuNanos() - cpuNanosAtStart;
    }

    /** @throws ExceededException if the budget is used up */
    void check() {
        if (System.nanoTime() - nextMeasurementNanos >= 0) {
            stop();
            start();
            if (remainingNanos <= 0) {
                throw new ExceededException("validation exceeded the limit of " + limit.toMillis()
                        + " ms of CPU time; simplify the schema or its patterns, or publish fewer values at once");
            }
        }
    }

    /** Returns a view of the text that checks the budget, because a regular expression engine cannot be interrupted. */
    CharSequence meter(String text) {
        return new CharSequence() {
            private int steps;

            @Override
            public char charAt(int index) {
                step();
                return text.charAt(index);
            }

            @Override
            public int length() {
                step();
                return text.length();
            }

            private void step() {
                if (++steps % STEPS_PER_CHECK == 0) {
                    check();
                }
            }

            @Override
            public CharSequence subSequence(int start, int end) {
                return text.subSequence(start, end);
            }

            @Override
            public String toString() {
                return text;
            }
        };
    }

    /** Falls back to elapsed time on a JVM that does not measure the CPU time of threads. */
    private static long cpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long nanos = threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : -1;
        return nanos < 0 ? System.nanoTime() : nanos;
    }
}
