package io.latchkey.cli.support;

import io.latchkey.certificates.TlsHandshakeDiagnostics;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;

/** Describes why a server could not be reached, with advice. */
public final class ConnectionFailures {
    /** The text with which Java reports that the peer rejected the certificate. */
    public static final String REFUSED = "Received fatal alert";

    static final String START_ADVICE =
            "; specify a running server with --api, or, without a cluster, start one with: bin/latchkey dev";

    private ConnectionFailures() {}

    /** @param requested all servers tried, which are listed because none is more relevant than another */
    static String cannotConnect(List<URI> requested) {
        return "cannot connect to " + requested.stream().map(URI::toString).collect(Collectors.joining(" or "));
    }

    /** Describes a failed TLS handshake. */
    static String untrusted(URI node, SSLHandshakeException failure) {
        String reason = "TLS handshake with " + node + " failed (" + TlsHandshakeDiagnostics.describe(failure) + ")";
        return reason.contains(REFUSED) ? reason + clientCertificateAdvice("http.tlsCa") : reason + trustAdvice(reason);
    }

    /** Returns advice for when the CLI rejects the server's certificate. */
    public static String trustAdvice(String reason) {
        return reason.contains(TlsHandshakeDiagnostics.PEER_CERTIFICATE_EXPIRED)
                ? "; replace the certificate file on the server, which reloads it automatically"
                : "; pass the CA certificate with --ca FILE, and use a host name listed in the server's certificate";
    }

    /** Returns advice for when the server rejects the handshake. The setting names the server's trusted CAs. */
    public static String clientCertificateAdvice(String setting) {
        return ": the server rejected the connection; pass a client certificate with --cert FILE that is signed by"
                + " the CA in the server's " + setting + " and is neither expired nor revoked";
    }

    /** Detects a plaintext request to a TLS port, or vice versa. */
    static String schemeMismatch(URI node, IOException failure) {
        String reason = String.valueOf(failure.getMessage());
        if ("http".equals(node.getScheme()) && reason.contains("received no bytes")) {
            return "; check that this is the HTTP port, and use https:// if it has TLS enabled";
        }
        return reason.contains("plaintext connection")
                ? "; this port does not use TLS, so use http://" + node.getAuthority()
                : "";
    }
}
