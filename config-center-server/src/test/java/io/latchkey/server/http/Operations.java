package io.latchkey.server.http;

import io.latchkey.server.config.ChangeIndex;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.FeedHub;
import io.latchkey.server.http.config.EventRoutes;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoop;
import io.latchkey.server.http.support.HttpReads;
import io.latchkey.server.replica.LoopView;
import io.latchkey.server.security.authz.AccessTree;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** What the HTTP API can do. */
final class Operations {
    /** All operations that servers have; who asks them to do something uses HTTP. */
    static final List<Endpoint> ALL = all();

    private Operations() {}

    private static List<Endpoint> all() {
        try (HttpPart part = new HttpPart(HttpPart.USUAL, new ScriptedEngine())) {
            LoopView view = LoopView.attach(part.vertx().getOrCreateContext(), part.engine());
            HttpReads reads = new HttpReads(view, new AtomicLong());
            FeedHub hub = new FeedHub(part.vertx(), new ChangeIndex(), view, reads);
            HttpLoop loop = new HttpLoop(HttpPart.USUAL, part.parts, view, reads, new KeyIndex(), new AccessTree());
            return ApiRouter.endpoints(loop, new EventRoutes(hub), Buffer.buffer());
        }
    }
}
