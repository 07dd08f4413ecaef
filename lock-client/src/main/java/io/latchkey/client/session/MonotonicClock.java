package io.latchkey.client.session;

/** The monotonic time source of all client deadlines. Thread-safe. */
@FunctionalInterface
public interface MonotonicClock {
    /** Returns the nanoseconds since an arbitrary fixed origin. */
    long nanos();

    /** Returns the clock backed by {@link System#nanoTime}. */
    static MonotonicClock system() {
        return System::nanoTime;
    }
}
