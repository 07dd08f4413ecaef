package io.latchkey.server.common;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;

/** Turns of the engine on an event loop that brings it work, see {@link io.latchkey.zab.runtime.TurnRunner}. */
public final class EventLoopTurnRunner {
    private EventLoopTurnRunner() {}

    /**
     * Runs the turn after the present task of the loop. Returns false on any other thread, since the loop would have to
     * be woken for it.
     */
    public static boolean defer(Context loop, Runnable turn) {
        if (!((ContextInternal) loop).inThread()) {
            return false;
        }
        loop.runOnContext(ignored -> turn.run());
        return true;
    }
}
