package io.latchkey.server.security.tls;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * The protocol versions and cipher suites of the ports. They come from the JVM's settings, so that those apply to both
 * engines.
 *
 * @param suites the cipher suites of listeners
 * @param explicit whether the operator has listed the suites of listeners
 * @param dialerSuites the cipher suites of outgoing peer connections
 */
record TlsPolicy(List<String> protocols, List<String> suites, boolean explicit, List<String> dialerSuites) {
    /**
     * Selects the cipher suites with forward secrecy, so that a leaked key cannot decrypt recorded traffic. Suites
     * configured for old clients through Java's own server setting take precedence.
     */
    static TlsPolicy ofJvm() throws IOException {
        SSLContext context = ClientTls.context(new KeyManager[0], new TrustManager[0]);
        SSLEngine server = context.createSSLEngine();
        server.setUseClientMode(false);
        List<String> enabled = List.of(server.getEnabledCipherSuites());
        List<String> defaults = List.of(context.getDefaultSSLParameters().getCipherSuites());
        boolean explicit = !enabled.equals(defaults);
        return new TlsPolicy(
                Stream.of(server.getEnabledProtocols())
                        .filter(List.of("TLSv1.2", "TLSv1.3")::contains)
                        .toList(),
                enabled.stream()
                        .filter(suite -> explicit || !(suite.startsWith("TLS_RSA_") || suite.startsWith("TLS_ECDH_")))
                        .toList(),
                explicit,
                defaults);
    }
}
