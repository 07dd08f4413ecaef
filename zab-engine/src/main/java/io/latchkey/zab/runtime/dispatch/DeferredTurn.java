package io.latchkey.zab.runtime.dispatch;

import io.latchkey.zab.runtime.ZabServer.TurnRunner;
import org.jspecify.annotations.Nullable;

/** Holds a turn that a thread has promised to do, until it has time. Used by that thread alone. */
public final class DeferredTurn implements TurnRunner {
    private @Nullable Runnable turn;

    @Override
    public boolean defer(Runnable aTurn) {
        turn = aTurn;
        return true;
    }

    /** Does it, if one was promised. */
    public void keep() {
        Runnable promised = turn;
        if (promised != null) {
            turn = null;
            promised.run();
        }
    }
}
