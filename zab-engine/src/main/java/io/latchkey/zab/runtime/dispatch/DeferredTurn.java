package io.latchkey.zab.runtime.dispatch;

import io.latchkey.zab.runtime.ZabServer.TurnRunner;
import org.jspecify.annotations.Nullable;

/** Holds a scheduled turn until its thread is free to run it. Confined to that thread. */
public final class DeferredTurn implements TurnRunner {
    private @Nullable Runnable turn;

    @Override
    public boolean defer(Runnable aTurn) {
        turn = aTurn;
        return true;
    }

    /** Runs the scheduled turn, if any. */
    public void runIfScheduled() {
        Runnable promised = turn;
        if (promised != null) {
            turn = null;
            promised.run();
        }
    }
}
