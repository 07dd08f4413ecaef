package io.latchkey.server.http;

import io.latchkey.server.common.SharedPort;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.http.support.AdapterFactory;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpDependencies;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The state shared by the event loops of one HTTP server.
 *
 * @param openApi the API description as served
 * @param exposedZxid the highest zxid exposed to any client
 * @param adapters the adapters for clients of other configuration centers
 * @param port the HTTP port
 * @param adapterPort see {@link io.latchkey.server.http.support.CompatConfig#port}
 */
record HttpContext(
        HttpConfig config,
        HttpDependencies dependencies,
        AdminUi ui,
        Buffer openApi,
        KeyIndex keys,

        AtomicLong exposedZxid,
        HttpSubscribers subscribers,
        AdapterFactory adapters,
        SharedPort port,
        SharedPort adapterPort) {}
