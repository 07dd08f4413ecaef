package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.IoHandlerFactory;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.transport.Transport;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EventLoopTransportTest {
    /** Fails like io_uring when the process may not lock enough memory for its event loops. */
    private record WithoutLoops(Transport real) implements Transport {
        @Override
        public String name() {
            return "one without loops";
        }

        @Override
        public boolean available() {
            return true;
        }

        @Override
        public Throwable unavailabilityCause() {
            throw new AssertionError("the transport is unexpectedly available");
        }

        @Override
        public io.vertx.core.spi.transport.Transport implementation() {
            Class<?> type = io.vertx.core.spi.transport.Transport.class;
            IoHandlerFactory none = loop -> {
                throw new IllegalStateException("too little memory");
            };
            return (io.vertx.core.spi.transport.Transport) Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    (proxy, method, arguments) -> method.getReturnType() == IoHandlerFactory.class
                            ? none
                            : method.invoke(real.implementation(), arguments));
        }
    }

    @Test
    void transport_that_cannot_create_event_loops_falls_back_to_another() throws Exception {
        Vertx vertx = AcceptedConnections.vertx(new VertxOptions(), List.of(new WithoutLoops(Transport.NIO)));
        try {
            assertThat(((VertxInternal) vertx).transport().isAvailable()).isTrue();
            CompletableFuture<String> ran = new CompletableFuture<>();
            vertx.runOnContext(nothing -> ran.complete("on a loop"));
            assertThat(ran.get()).isEqualTo("on a loop");
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get();
        }
    }
}
