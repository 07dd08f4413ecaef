package io.latchkey.server.security.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import org.jspecify.annotations.Nullable;

/**
 * Makes Vert.x replace its TLS context after a change, which discards the session cache and the session ticket keys.
 * Existing connections are not affected.
 */
final class RenewingEngineOptions extends JdkSSLEngineOptions {
    private final Supplier<Object> generation;
    private final @Nullable InboundHandshakes inbound;

    /**
     * @param generation returns a different object after each change; must be thread-safe
     * @param inbound the handshakes of a listening port, or null
     */
    RenewingEngineOptions(Supplier<Object> generation, @Nullable InboundHandshakes inbound) {
        this.inbound = inbound;
        this.generation = generation;
    }

    @Override
    public JdkSSLEngineOptions copy() {
        return new RenewingEngineOptions(generation, inbound).setUseWorkerThread(getUseWorkerThread());
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return new RenewingContext(generation, super::create, inbound);
            }
        };
    }

    private interface ContextSource {
        SslContext create() throws SSLException;
    }

    /** Delegates to a context of the current generation. Thread-safe; a race only creates a context twice. */
    private static final class RenewingContext extends SslContext {
        private record Current(Object generation, SslContext context) {}

        private final Supplier<Object> generation;
        private final ContextSource source;
        private final @Nullable InboundHandshakes inbound;
        private volatile Current current;

        RenewingContext(Supplier<Object> generation, ContextSource source, @Nullable InboundHandshakes inbound)
                throws SSLException {
            this.inbound = inbound;
            this.generation = generation;
            this.source = source;
            this.current = new Current(generation.get(), source.create());
        }

        private SslContext context() {
            Object latest = generation.get();
            Current known = current;
            if (!known.generation().equals(latest)) {
                try {
                    known = new Current(latest, source.create()); // Reads no files.
                } catch (SSLException e) {
                    throw new UncheckedIOException(e);
                }
                current = known;
            }
            return known.context();
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator) {
            return context().newEngine(allocator);
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
            return context().newEngine(allocator, peerHost, peerPort);
        }

        @Override
        protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls, Executor tasks) {
            return handler(newEngine(allocator), startTls, tasks);
        }

        @Override
        protected SslHandler newHandler(
                ByteBufAllocator allocator, String peerHost, int peerPort, boolean startTls, Executor tasks) {
            return handler(newEngine(allocator, peerHost, peerPort), startTls, tasks);
        }

        private SslHandler handler(SSLEngine engine, boolean startTls, Executor tasks) {
            return inbound == null
                    ? new SslHandler(engine, startTls, tasks)
                    : inbound.newHandler(engine, startTls, tasks);
        }

        @Override
        public boolean isClient() {
            return context().isClient();
        }

        @Override
        public List<String> cipherSuites() {
            return context().cipherSuites();
        }

        @Override
        @SuppressWarnings("deprecation") // Netty deprecates the type but still requires this method.
        public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return context().applicationProtocolNegotiator();
        }

        @Override
        public SSLSessionContext sessionContext() {
            return context().sessionContext();
        }
    }
}
