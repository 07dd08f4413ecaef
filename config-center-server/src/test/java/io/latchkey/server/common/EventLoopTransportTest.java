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
    /** As io_uring, where a process may lock less memory than the loops need. */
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
            throw new AssertionError("it is available");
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
    void loops_that_can_not_be_made_are_replaced() throws Exception {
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
