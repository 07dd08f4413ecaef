package io.latchkey.test;

import io.vertx.core.spi.metrics.PoolMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;

/** Reports the tasks of all Vert.x worker pools to the clock, because heartbeats can wait behind them. */
record WorkerWatch(ActiveClock clock) implements VertxMetrics {
    @Override
    public PoolMetrics<?, ?> createPoolMetrics(String type, String name, int sizeMax) {
        if (!type.equals("worker")) {
            return new PoolMetrics<Object, Object>() {};
        }
        return new PoolMetrics<Object, Runnable>() {
            @Override
            public Runnable begin() {
                return clock.beginTask();
            }

            @Override
            public void end(Runnable done) {
                done.run();
            }
        };
    }
}
