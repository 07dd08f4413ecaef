package io.latchkey.server.security.tls;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.certificates.ReloadingKeyManager;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS of a program that connects to servers. */
public final class ClientTls {
    private ClientTls() {}

    /**
     * Reads the files; blocks.
     *
     * @param authorities who must have signed the certificates of servers; null for those whom Java trusts
     * @throws IOException if a file can't be used; the message says which, and why
     */
    public static SSLContext showing(KeyStoreSource certificate, @Nullable KeyStoreSource authorities)
            throws IOException {
        return context(new KeyManager[] {ReloadingKeyManager.of(certificate)}, trust(authorities));
    }

    /** The same for a program that shows none. */
    public static SSLContext trusting(KeyStoreSource authorities) throws IOException {
        return context(null, trust(authorities));
    }

    /**
     * For a connection of Vert.x, which checks that the certificate names the dialed host. Blocks.
     *
     * @param certificate to show; null for none
     */
    public static NetClientOptions dialing(@Nullable KeyStoreSource certificate, @Nullable KeyStoreSource authorities)
            throws IOException {
        return dialing(
                new NetClientOptions(),
                certificate == null ? null : ReloadingKeyManager.of(certificate),
                authorities == null ? null : CertificateTrustStore.of(authorities, null));
    }

    static NetClientOptions dialing(
            NetClientOptions options, @Nullable ReloadingKeyManager own, @Nullable CertificateTrustStore trust) {
        options.setSsl(true).setHostnameVerificationAlgorithm("HTTPS");
        if (own != null) {
            options.setKeyCertOptions(KeyCertOptions.wrap(own));
        }
        if (trust != null) {
            options.setTrustOptions(TrustOptions.wrap(trust));
        }
        return options;
    }

    private static TrustManager @Nullable [] trust(@Nullable KeyStoreSource authorities) throws IOException {
        return authorities == null ? null : new TrustManager[] {CertificateTrustStore.of(authorities, null)};
    }

    static SSLContext context(KeyManager @Nullable [] own, TrustManager @Nullable [] trust) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own, trust, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("this JVM does not support TLS: " + e.getMessage(), e);
        }
    }
}
