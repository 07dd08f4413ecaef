package io.latchkey.zab.sim;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time in milliseconds, and the scheduled events. Nearly all events are due within a few seconds, and wait in a
 * timing wheel with one FIFO slot per millisecond. Later events wait in a priority queue until the wheel covers their
 * time.
 */
final class SimClock {
    private static final int WHEEL_MS = 4_096; // a power of two

    private static final class Event {
        final Runnable action;

        @Nullable
        Event next; // in the same millisecond

        Event(Runnable action) {
            this.action = action;
        }
    }

    private record DistantEvent(long at, long order, Event event) implements Comparable<DistantEvent> {
        @Override
        public int compareTo(DistantEvent other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final @Nullable Event[] first = new Event[WHEEL_MS];
    private final @Nullable Event[] last = new Event[WHEEL_MS];
    private final PriorityQueue<DistantEvent> later = new PriorityQueue<>();
    private Runnable afterEachEvent = () -> {};
    private long nowMs;
    private long order;
    private long trace; // a hash of all events, to compare two runs

    long nowMs() {
        return nowMs;
    }

    long trace() {
        return trace;
    }

    /** Adds a value to the trace. */
    void note(long value) {
        trace = trace * 31 + value;
    }

    void after(long delayMs, Runnable action) {
        if (delayMs < 0) {
            throw new IllegalArgumentException("nothing can happen " + -delayMs + " ms ago");
        }
        Event event = new Event(action);
        if (delayMs < WHEEL_MS) {
            enqueue(nowMs + delayMs, event);
        } else {
            later.add(new DistantEvent(nowMs + delayMs, order++, event));
        }
    }

    void afterEachEvent(Runnable check) {
        afterEachEvent = check;
    }

    /** Runs all events up to the given time. */
    void runUntil(long untilMs) {
        runDueEvents();
        while (nowMs < untilMs) {
            nowMs++;
            while (!later.isEmpty() && later.element().at < nowMs + WHEEL_MS) {
                DistantEvent due = later.remove(); // before newer events can enter its slot
                enqueue(due.at, due.event);
            }
            runDueEvents();
        }
    }

    private void runDueEvents() {
        int currentSlot = slot(nowMs);
        for (Event event = first[currentSlot]; event != null; event = first[currentSlot]) {
            first[currentSlot] = event.next;
            note(nowMs);
            event.action.run();
            afterEachEvent.run();
        }
    }

    private void enqueue(long at, Event event) {
        int slot = slot(at);
        Event before = last[slot];
        if (first[slot] == null || before == null) {
            first[slot] = event;
        } else {
            before.next = event;
        }
        last[slot] = event;
    }

    private static int slot(long atMs) {
        return (int) atMs & (WHEEL_MS - 1);
    }
}
