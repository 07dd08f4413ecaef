package io.latchkey.cli.support;

import io.latchkey.certificates.TlsHandshakeDiagnostics;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;

/** Describes why a server could not be reached, with advice. */
final class ConnectionFailures {
    private ConnectionFailures() {}

    /** A development server has no TLS, so it cannot replace a server at an HTTPS address. */
    static String startAdvice(List<URI> requested) {
        return requested.stream().anyMatch(node -> "https".equals(node.getScheme()))
                ? "; check the address, and that the servers are running. A new cluster opens its ports once all its servers have started"
                : "; specify a running server with --api, or, without a cluster, start one with: bin/latchkey dev";
    }

    /** @param requested all servers tried, which are listed because none is more relevant than another */
    static String cannotConnect(List<URI> requested) {
        return "cannot connect to " + requested.stream().map(URI::toString).collect(Collectors.joining(" or "));
    }

    /** Describes a failed TLS handshake. */
    static String untrusted(URI node, SSLHandshakeException failure) {
        TlsHandshakeDiagnostics.Diagnosis diagnosis = TlsHandshakeDiagnostics.diagnose(failure);
        String advice = switch (diagnosis.kind()) {
            case LOCAL_CERTIFICATE_REJECTED, OTHER_ALERT ->
                ": the server rejected the connection; pass a client certificate with --cert FILE that is signed by"
                        + " the CA in the server's http.tlsCa and is neither expired nor revoked";
            case PEER_CERTIFICATE_EXPIRED ->
                "; replace the certificate file on the server, which reloads it automatically";
            case OTHER ->
                "; pass the CA certificate with --ca FILE, and use a host name listed in the server's certificate";
        };
        return "TLS handshake with " + node + " failed (" + diagnosis.reason() + ")" + advice;
    }

    /** Detects a request to a port with another protocol, which Java reports only as text. */
    static String schemeMismatch(URI node, IOException failure) {
        String reason = String.valueOf(failure.getMessage());
        if (reason.contains("received no bytes")) {
            return "; check that this is the HTTP port"
                    + ("http".equals(node.getScheme())
                            ? ", and use https:// if it has TLS enabled"
                            : ", not the client port");
        }
        return reason.contains("plaintext connection")
                ? "; this port does not use TLS, so use http://" + node.getAuthority()
                : "";
    }
}
