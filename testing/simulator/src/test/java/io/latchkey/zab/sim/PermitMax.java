package io.latchkey.zab.sim;

import io.latchkey.client.DSemaphore;

/** How many permits the semaphore has, as one client says it: now fewer, now more, and in the end enough for all. */
final class PermitMax {
    static final String PATH = SimLocker.ROOT + "/s/max";

    /** How many there are as long as nobody says it in the tree; nobody wants more at once. */
    static final int INITIAL = 3;

    private static final int EVERY = 60; // actions

    private final ClientProcess process;
    private final SimRandom dice;
    private boolean changed;
    private boolean writing;

    PermitMax(ClientProcess process, SimRandom dice) {
        this.process = process;
        this.dice = dice;
    }

    /** Whether it has been left as all can do with. */
    boolean isSettled() {
        return !changed && !writing;
    }

    /** @param ending whether nobody asks for more, and all who wait must get theirs */
    void act(DSemaphore semaphore, boolean ending) {
        if (writing) {
            return;
        }
        if (ending && changed) {
            write(semaphore, INITIAL, true);
        } else if (!ending && dice.oneIn(EVERY) && !process.sim().limits().hasDataLimit()) {
            // At the data limit, it might be impossible to restore the initial value.
            changed = true;
            write(semaphore, dice.between(0, INITIAL + 1), false);
        }
    }

    private void write(DSemaphore semaphore, int max, boolean settles) {
        writing = true;
        process.await(semaphore.setMaxAsync(max), (done, failure) -> {
            writing = false;
            changed &= !(settles && failure == null);
        });
    }
}
