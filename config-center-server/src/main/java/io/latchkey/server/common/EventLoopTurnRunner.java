package io.latchkey.server.common;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;

/** Runs engine turns on the event loop that submits the work; see {@link io.latchkey.zab.runtime.TurnRunner}. */
public final class EventLoopTurnRunner {
    private EventLoopTurnRunner() {}

    /**
     * Runs the turn after the event loop's current task. Returns false on any other thread, because the loop would have
     * to be woken.
     */
    public static boolean defer(Context loop, Runnable turn) {
        if (!((ContextInternal) loop).inThread()) {
            return false;
        }
        loop.runOnContext(ignored -> turn.run());
        return true;
    }
}
