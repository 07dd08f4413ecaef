package io.latchkey.server.platform;

import io.vertx.core.json.jackson.JacksonCodec;
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;

/**
 * A Vert.x JSON factory without data binding, which the server does not use and which would load about 500 classes at
 * startup.
 *
 * <p>Vert.x loads this class as a service from {@code latchkey.jar}. The plain jar does not declare the service,
 * because that would affect Vert.x throughout an embedding application.
 */
public final class MinimalJsonFactory implements JsonFactory {
    private final JsonCodec codec = new JacksonCodec();

    /** Called by Vert.x. */
    public MinimalJsonFactory() {}

    @Override
    public int order() {
        return 0; // Takes precedence over the built-in factory, which comes last.
    }

    @Override
    public JsonCodec codec() {
        return codec;
    }
}
