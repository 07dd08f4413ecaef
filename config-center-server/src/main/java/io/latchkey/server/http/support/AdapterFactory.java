package io.latchkey.server.http.support;

import io.latchkey.server.common.SharedPort;
import io.vertx.core.Vertx;

/** Creates an adapter for each event loop of one HTTP server. */
public interface AdapterFactory {
    /** @param nacosPort the port for Nacos clients of version 2 or later */
    CompatAdapter create(Vertx vertx, HttpLoopContext loop, SharedPort nacosPort);
}
