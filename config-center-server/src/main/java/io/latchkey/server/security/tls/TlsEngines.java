package io.latchkey.server.security.tls;

import io.latchkey.certificates.ReloadingKeyManager;
import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.latchkey.server.security.tls.TlsContexts.Purpose;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the TLS engine of each connection of a port: BoringSSL where possible, otherwise the JDK's. Thread-safe. */
final class TlsEngines {
    private final TlsPolicy policy = TlsPolicy.ofJvm();
    private final ServerTls.Config config;
    private final ReloadingKeyManager keys;
    private final X509TrustManager trust;

    /** The addresses whose last handshake with BoringSSL failed. */
    private final Set<String> dialWithJdk = ConcurrentHashMap.newKeySet();

    /** Prevents the release of a context while a connection is about to use it. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile Generation current;

    /** @param whyJdk null if the contexts use BoringSSL */
    private record Generation(
            TlsContexts contexts, @Nullable String whyJdk) {}

    /** Blocks. */
    TlsEngines(ServerTls.Config config, ReloadingKeyManager keys, X509TrustManager trust) throws IOException {
        this.config = config;
        this.keys = keys;
        this.trust = trust;
        this.current = next();
    }

    /**
     * Applies the loaded files to new connections, and selects the engine again. Earlier TLS sessions can no longer be
     * resumed. Blocks.
     */
    void renew() {
        Generation next = next();
        lock.lock();
        try {
            current.contexts().release();
            current = next;
        } finally {
            lock.unlock();
        }
        dialWithJdk.clear();
    }

    private Generation next() {
        X509KeyManager own = keys.current();
        ClientAuth clientAuth = switch (config.clientAuth()) {
            case NONE -> ClientAuth.NONE;
            case REQUEST -> ClientAuth.OPTIONAL;
            case REQUIRED -> ClientAuth.REQUIRE;
        };
        TlsContexts contexts = new TlsContexts(policy, own, trust, clientAuth);
        List<X509Certificate> certificates = new ArrayList<>(keys.chain());
        certificates.addAll(List.of(trust.getAcceptedIssuers()));
        String whyJdk =
                config.nativeTls() ? BoringSsl.obstacle(policy, own, certificates) : "engine.nativeTls is false";
        if (whyJdk == null) {
            try {
                BoringSsl.tryHandshake(contexts.get(new Purpose(true, false, List.of())));
            } catch (SSLException e) {
                contexts.release();
                whyJdk = "a trial handshake with BoringSSL failed: " + TlsHandshakeDiagnostics.describe(e);
            }
        }
        return new Generation(contexts, whyJdk);
    }

    /** Names the engine of new connections, with the reason if it is the JDK's. */
    String description() {
        String whyJdk = current.whyJdk();
        return whyJdk == null ? "BoringSSL" : "the JDK, because " + whyJdk;
    }

    /**
     * Creates the engine of an accepted connection. Its {@link SslHandler} frees it.
     *
     * @param protocols the ALPN protocols, possibly none
     */
    SSLEngine accept(ByteBufAllocator allocator, List<String> protocols) {
        return create(allocator, new Purpose(true, false, protocols), null, -1);
    }

    /**
     * Creates the handler of an outgoing connection. After BoringSSL has failed, the next attempt uses the JDK, because
     * the peer may have a key or cipher suites that only the JDK supports.
     */
    SslHandler dial(ByteBufAllocator allocator, String host, int port, Executor tasks) {
        String address = host + ":" + port;
        boolean boringSsl = !dialWithJdk.remove(address);
        SslHandler handler =
                new SslHandler(create(allocator, new Purpose(boringSsl, true, List.of()), host, port), tasks);
        var unused = handler.handshakeFuture().addListener(done -> {
            if (boringSsl
                    && done.cause() instanceof SSLException failure
                    && !(failure instanceof SslHandshakeTimeoutException)) {
                dialWithJdk.add(address);
            }
        });
        return handler;
    }

    private SSLEngine create(ByteBufAllocator allocator, Purpose preferred, @Nullable String host, int port) {
        lock.lock();
        try {
            Purpose purpose = current.whyJdk() == null
                    ? preferred
                    : new Purpose(false, preferred.dialer(), preferred.protocols());
            return current.contexts().get(purpose).newEngine(allocator, host, port);
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }
}
