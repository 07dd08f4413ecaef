package io.latchkey.server.security.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.jspecify.annotations.Nullable;

/** Makes Vert.x take its TLS engines from {@link TlsEngines}. Of its own TLS options, only ALPN and timeouts apply. */
final class VertxEngineOptions extends JdkSSLEngineOptions {
    private final TlsEngines engines;
    private final boolean dialer;
    private final @Nullable InboundHandshakes inbound;

    /** @param inbound the handshakes of a listening port, or null */
    VertxEngineOptions(TlsEngines engines, boolean dialer, @Nullable InboundHandshakes inbound) {
        this.engines = engines;
        this.dialer = dialer;
        this.inbound = inbound;
    }

    @Override
    public JdkSSLEngineOptions copy() {
        return new VertxEngineOptions(engines, dialer, inbound).setUseWorkerThread(getUseWorkerThread());
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new SslContextFactory() {
            private List<String> protocols = List.of();

            @Override
            public SslContextFactory applicationProtocols(@Nullable List<String> offered) {
                protocols = offered == null ? List.of() : List.copyOf(offered);
                return this;
            }

            @Override
            public SslContext create() {
                return new HandlerFactory(protocols);
            }
        };
    }

    /** Vert.x uses a context only to create handlers. The real contexts change with each reload and stay hidden. */
    private final class HandlerFactory extends SslContext {
        private final List<String> protocols;

        HandlerFactory(List<String> protocols) {
            this.protocols = protocols;
        }

        @Override
        protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls, Executor tasks) {
            if (dialer) {
                throw new IllegalStateException("host name verification requires the peer's address");
            }
            return inbound == null
                    ? new AcceptingSslHandler(engines, allocator, protocols, tasks)
                    : inbound.newHandler(engines, allocator, protocols, tasks);
        }

        @Override
        protected SslHandler newHandler(
                ByteBufAllocator allocator, String peerHost, int peerPort, boolean startTls, Executor tasks) {
            return dialer ? engines.dial(allocator, peerHost, peerPort, tasks) : newHandler(allocator, startTls, tasks);
        }

        @Override
        public boolean isClient() {
            return dialer;
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator) {
            throw new UnsupportedOperationException();
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> cipherSuites() {
            throw new UnsupportedOperationException();
        }

        @Override
        @SuppressWarnings("deprecation") // Netty deprecates the type but still requires this method.
        public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SSLSessionContext sessionContext() {
            throw new UnsupportedOperationException();
        }
    }
}
