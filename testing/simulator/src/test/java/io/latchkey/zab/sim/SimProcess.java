package io.latchkey.zab.sim;

import java.util.ArrayDeque;

/** A client process that may pause. It handles the input and timers that it missed when it resumes. */
final class SimProcess {
    private final SimClock clock;
    private final ArrayDeque<Runnable> missed = new ArrayDeque<>();
    private boolean paused;

    SimProcess(SimClock clock) {
        this.clock = clock;
    }

    /** Runs an action after a delay, or later if the process is paused by then. */
    void later(int ms, Runnable action) {
        clock.after(ms, () -> arrive(action));
    }

    void arrive(Runnable action) {
        if (paused) {
            missed.add(action);
        } else {
            action.run();
        }
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        while (!paused && !missed.isEmpty()) {
            missed.remove().run();
        }
    }

    boolean isPaused() {
        return paused;
    }
}
