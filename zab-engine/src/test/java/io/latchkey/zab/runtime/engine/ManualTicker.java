package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.Ticker;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.ZabServer;

/** A ticker that the test advances manually. */
public final class ManualTicker implements Ticker {
    private volatile Runnable tick = () -> {};

    @Override
    public void start(Runnable newTick) {
        tick = newTick;
    }

    @Override
    public void close() {
        tick = () -> {};
    }

    /** Ticks once and waits until {@code server} has processed the tick, because pending ticks are coalesced. */
    public void tick(ZabServer server) {
        EngineStatus before = server.status();
        tick.run();
        Waiting.until(() -> server.status() != before);
    }
}
