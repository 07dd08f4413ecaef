package io.latchkey.server;

import io.vertx.core.json.jackson.JacksonCodec;
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;

/**
 * How Vert.x reads and writes JSON in this program: without the mapping of classes to JSON. The server does not use
 * that mapping, which would load some five hundred classes at the start. Vert.x finds this class as a service in
 * {@code latchkey.jar}. The plain jar does not declare the service, since it would change Vert.x for the whole
 * application around.
 */
public final class MinimalJsonFactory implements JsonFactory {
    private final JsonCodec codec = new JacksonCodec();

    /** Vert.x calls it. */
    public MinimalJsonFactory() {}

    @Override
    public int order() {
        return 0; // before Vert.x's own, which is the last
    }

    @Override
    public JsonCodec codec() {
        return codec;
    }
}
