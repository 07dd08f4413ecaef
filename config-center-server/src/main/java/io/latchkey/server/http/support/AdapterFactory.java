package io.latchkey.server.http.support;

import io.latchkey.server.common.SharedPort;
import io.vertx.core.Vertx;

/** Creates an adapter for each event loop of one HTTP server. */
public interface AdapterFactory {
    /** @param port see {@link CompatConfig#port} */
    CompatAdapter create(Vertx vertx, HttpLoopContext loop, SharedPort port);
}
