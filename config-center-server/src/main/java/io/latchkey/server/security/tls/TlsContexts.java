package io.latchkey.server.security.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.netty.util.ReferenceCountUtil;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/** The TLS contexts of a port for one version of its files, created on first use. Not thread-safe. */
final class TlsContexts {
    private final TlsPolicy policy;
    private final KeyManagerFactory keys;
    private final TrustManager trust;
    private final ClientAuth clientAuth;
    private final Map<Purpose, SslContext> contexts = new HashMap<>();

    /** @param protocols the ALPN protocols of a listener, possibly none */
    record Purpose(boolean boringSsl, boolean dialer, List<String> protocols) {}

    /** @param keys must not change, because BoringSSL's contexts cache the parsed keys */
    TlsContexts(TlsPolicy policy, KeyManager keys, TrustManager trust, ClientAuth clientAuth) {
        this.policy = policy;
        this.keys = new KeyManagerFactoryWrapper(keys);
        this.trust = trust;
        this.clientAuth = clientAuth;
    }

    /** Reads no files. */
    SslContext get(Purpose purpose) throws SSLException {
        SslContext context = contexts.get(purpose);
        if (context == null) {
            context = create(purpose);
            contexts.put(purpose, context);
        }
        return context;
    }

    private SslContext create(Purpose purpose) throws SSLException {
        KeyManagerFactory own = purpose.boringSsl() ? new OpenSslCachingX509KeyManagerFactory(keys) : keys;
        SslContextBuilder builder = purpose.dialer()
                ? SslContextBuilder.forClient().keyManager(own).endpointIdentificationAlgorithm("HTTPS")
                : SslContextBuilder.forServer(own).clientAuth(clientAuth);
        if (!purpose.protocols().isEmpty()) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    purpose.protocols()));
        }
        List<String> suites = purpose.dialer() ? policy.dialerSuites() : policy.suites();
        SslContext context = builder.sslProvider(purpose.boringSsl() ? SslProvider.OPENSSL : SslProvider.JDK)
                .trustManager(trust)
                .protocols(policy.protocols())
                .ciphers(purpose.boringSsl() ? BoringSsl.supported(suites) : suites)
                .build();
        if (context.sessionContext() instanceof OpenSslSessionContext sessions) {
            // Clients store their own sessions, so that closed connections retain no native memory.
            sessions.setSessionCacheEnabled(false);
            sessions.setTicketKeys();
        }
        return context;
    }

    /** Frees the native memory of each context once its last connection has closed. */
    void release() {
        contexts.values().forEach(ReferenceCountUtil::release);
        contexts.clear();
    }
}
