package io.latchkey.server.security.tls;

import io.latchkey.certificates.ReloadingKeyManager;
import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.latchkey.server.security.tls.TlsContexts.Purpose;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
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

    /** Prevents the release of a context while a connection is about to use it. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile Generation current;

    /** @param whyJdk null if the contexts use BoringSSL */
    private record Generation(
            TlsContexts contexts,
            ClientHelloFilter hellos,
            @Nullable String whyJdk) {}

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
        String whyJdk = switch (config.nativeTls()) {
            case AUTO -> risk();
            case TRUE -> null;
            case FALSE -> "engine.nativeTls is false";
        };
        if (whyJdk == null) {
            whyJdk = BoringSsl.obstacle(policy, own, certificates);
        }
        if (whyJdk == null) {
            try {
                BoringSsl.tryHandshake(contexts.get(new Purpose(true, false, List.of())));
            } catch (SSLException e) {
                contexts.release();
                whyJdk = "a trial handshake with BoringSSL failed: " + TlsHandshakeDiagnostics.describe(e);
            }
        }
        boolean rsa = own.getServerAliases("RSA", null) != null;
        return new Generation(contexts, new ClientHelloFilter(policy.suites(), rsa), whyJdk);
    }

    /** Returns why only the operator can know whether BoringSSL suits this port, or null. */
    private @Nullable String risk() {
        if (config.clientAuth() != io.vertx.core.http.ClientAuth.NONE) {
            // BoringSSL verifies fewer key types, and a client reveals its key only after the engine has responded.
            return "the port requests certificates and engine.nativeTls is auto";
        }
        String provider = Security.getProviders()[0].getName();
        return provider.equals("SUN")
                ? null
                : "the JVM prefers the security provider " + provider + " and engine.nativeTls is auto";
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
     * @param boringSsl whether to use BoringSSL if the port does
     */
    SSLEngine accept(ByteBufAllocator allocator, List<String> protocols, boolean boringSsl) {
        return create(allocator, new Purpose(boringSsl, false, protocols), null, -1);
    }

    /** See {@link ClientHelloFilter#suitsBoringSsl}. */
    boolean suitsBoringSsl(ByteBuf hello) {
        return current.hellos().suitsBoringSsl(hello);
    }

    /** Creates the handler of an outgoing connection. */
    SslHandler dial(ByteBufAllocator allocator, String host, int port, Executor tasks) {
        return new SslHandler(create(allocator, new Purpose(true, true, List.of()), host, port), tasks);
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
