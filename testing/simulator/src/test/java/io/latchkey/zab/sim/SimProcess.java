package io.latchkey.zab.sim;

import java.util.ArrayDeque;

/** A client's process, which may stand still: what arrives or is due meanwhile it does when it runs again. */
final class SimProcess {
    private final SimClock clock;
    private final ArrayDeque<Runnable> missed = new ArrayDeque<>();
    private boolean paused;

    SimProcess(SimClock clock) {
        this.clock = clock;
    }

    /** Does something in a while, or when it runs again. */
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
