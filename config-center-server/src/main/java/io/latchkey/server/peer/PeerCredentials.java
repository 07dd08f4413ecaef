package io.latchkey.server.peer;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.security.tls.CertificateNameMapping;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.security.tls.ServerTls.RevocationCheck;
import io.vertx.core.http.ClientAuth;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How servers of one ensemble recognize each other.
 *
 * @param cluster the name of the ensemble, part of every handshake; empty: unnamed, which is a name too
 * @param secret known to all servers of the ensemble and to nobody else; null for none
 * @param tls null for connections in clear
 * @param insecure whether the operator allows links to other machines although nobody has to prove anything
 */
public record PeerCredentials(
        String cluster, @Nullable String secret, @Nullable Tls tls, boolean insecure) {
    /** Longest name of an ensemble, in characters. */
    public static final int CLUSTER_CHARS_MAX = 64;

    /** Everybody who reaches the peer port and knows the ids is accepted. This is only for loopback. */
    public static final PeerCredentials NONE = new PeerCredentials("", null, null, false);

    public PeerCredentials {
        if (cluster.length() > CLUSTER_CHARS_MAX || !cluster.matches("[A-Za-z0-9._-]*")) {
            throw new IllegalArgumentException("a cluster name must consist of at most " + CLUSTER_CHARS_MAX
                    + " letters, digits, dots, hyphens and underscores");
        }
    }

    /** Whether a peer has to prove anything. */
    public boolean authenticates() {
        return secret != null || tls != null;
    }

    /** Whether a link to this host may be made. */
    public boolean allows(String host) {
        return PeerAddress.loopback(host) || insecure || (!cluster.isEmpty() && authenticates());
    }

    /** Leaves out the secret, which must not reach a log. */
    @Override
    public String toString() {
        return (cluster.isEmpty() ? "an unnamed cluster" : "cluster " + cluster)
                + (secret == null ? ", no secret" : ", with a secret")
                + (tls == null ? ", no TLS" : ", mutual TLS");
    }

    /**
     * Mutual TLS.
     *
     * @param certificate of this server with its key, and the certificates of authorities between it and {@code
     *     authority}
     * @param authority certificates of the authorities, one of which must have signed a peer's certificate
     * @param revoked lists of certificates that they have revoked, in PEM or DER; null if there are none
     */
    public record Tls(
            KeyStoreSource certificate,
            KeyStoreSource authority,
            @Nullable Path revoked) {
        /** From files in PEM. */
        public Tls(Path certificate, Path key, Path authority, @Nullable Path revoked) {
            this(new KeyStoreSource(certificate, key, null), new KeyStoreSource(authority), revoked);
        }

        /** Without revoked certificates. */
        public Tls(Path certificate, Path key, Path authority) {
            this(certificate, key, authority, null);
        }

        /** The TLS configuration of the peer port. */
        public ServerTls.Config port() {
            RevocationCheck check = revoked == null ? null : new RevocationCheck(revoked, false);
            return new ServerTls.Config(
                    certificate, authority, check, ClientAuth.REQUIRED, CertificateNameMapping.NONE);
        }
    }
}
