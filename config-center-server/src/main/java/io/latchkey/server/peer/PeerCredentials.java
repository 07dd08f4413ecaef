package io.latchkey.server.peer;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.security.tls.CertificateNameMapping;
import io.latchkey.server.security.tls.NativeTls;
import io.latchkey.server.security.tls.RevocationCheck;
import io.latchkey.server.security.tls.ServerTls;
import io.vertx.core.http.ClientAuth;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The credentials with which the servers of a cluster authenticate each other.
 *
 * @param cluster the cluster name, checked in every handshake; the empty name must match too
 * @param secret the secret shared by all servers, or null
 * @param tls null for plaintext
 * @param insecure whether the operator allows unauthenticated links to other hosts
 */
public record PeerCredentials(
        String cluster, @Nullable String secret, @Nullable Tls tls, boolean insecure) {
    /** The maximum length of a cluster name, in characters. */
    public static final int CLUSTER_CHARS_MAX = 64;

    /** Accepts any peer that reaches the port and knows the IDs. For loopback only. */
    public static final PeerCredentials NONE = new PeerCredentials("", null, null, false);

    public PeerCredentials {
        if (cluster.length() > CLUSTER_CHARS_MAX || !cluster.matches("[A-Za-z0-9._-]*")) {
            throw new IllegalArgumentException("a cluster name must consist of at most " + CLUSTER_CHARS_MAX
                    + " letters, digits, dots, hyphens and underscores");
        }
    }

    /** Returns whether peers must authenticate. */
    public boolean authenticates() {
        return secret != null || tls != null;
    }

    /** Returns whether a link to this host is allowed. */
    public boolean allows(String host) {
        return PeerAddress.isLoopback(host) || insecure || (!cluster.isEmpty() && authenticates());
    }

    /** Omits the secret, which must not be logged. */
    @Override
    public String toString() {
        return (cluster.isEmpty() ? "an unnamed cluster" : "cluster " + cluster)
                + (secret == null ? ", no secret" : ", with a secret")
                + (tls == null ? ", no TLS" : ", mutual TLS");
    }

    /**
     * Mutual TLS settings.
     *
     * @param certificate this server's certificate and key, with any intermediate CAs
     * @param authority the CAs, one of which must have signed a peer's certificate
     * @param revoked the CRLs in PEM or DER, or null
     * @param nativeTls where to use BoringSSL
     */
    public record Tls(
            KeyStoreSource certificate,
            KeyStoreSource authority,
            @Nullable Path revoked,
            NativeTls nativeTls) {
        /** Uses PEM files and the default engine. */
        public Tls(Path certificate, Path key, Path authority, @Nullable Path revoked) {
            this(new KeyStoreSource(certificate, key, null), new KeyStoreSource(authority), revoked, NativeTls.AUTO);
        }

        /** Uses no CRLs. */
        public Tls(Path certificate, Path key, Path authority) {
            this(certificate, key, authority, null);
        }

        /** Returns the TLS configuration of the peer port. */
        public ServerTls.Config port() {
            RevocationCheck check = revoked == null ? null : new RevocationCheck(revoked, false);
            return new ServerTls.Config(
                    certificate, authority, check, ClientAuth.REQUIRED, CertificateNameMapping.NONE, nativeTls);
        }
    }
}
