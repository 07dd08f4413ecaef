package io.latchkey.zab.sim;

import io.latchkey.client.DSemaphore;

/** One client's changes to the semaphore's maximum: up and down at random, and finally enough for every waiter. */
final class PermitMax {
    static final String PATH = SimLocker.ROOT + "/s/max";

    /** The maximum while none is stored in the tree. No client requests more at once. */
    static final int INITIAL = 3;

    private static final int EVERY = 60; // actions

    private final ClientProcess process;
    private final SimRandom random;
    private boolean changed;
    private boolean writing;

    PermitMax(ClientProcess process, SimRandom random) {
        this.process = process;
        this.random = random;
    }

    /** Returns whether the maximum is back at a value that satisfies every request. */
    boolean isSettled() {
        return !changed && !writing;
    }

    /**
     * @param ending whether new requests have stopped and all waiters must be granted
     */
    void act(DSemaphore semaphore, boolean ending) {
        if (writing) {
            return;
        }
        if (ending && changed) {
            write(semaphore, INITIAL, true);
        } else if (!ending && random.oneIn(EVERY) && !process.sim().limits().hasDataLimit()) {
            // At the data limit, it might be impossible to restore the initial value.
            changed = true;
            write(semaphore, random.between(0, INITIAL + 1), false);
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
