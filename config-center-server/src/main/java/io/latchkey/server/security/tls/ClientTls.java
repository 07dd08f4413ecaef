package io.latchkey.server.security.tls;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.certificates.ReloadingKeyManager;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Client-side TLS configuration. */
public final class ClientTls {
    private ClientTls() {}

    /**
     * Creates a context that presents a client certificate. Blocks while reading the files.
     *
     * @param authorities the CAs of the server certificates, or null for the JVM truststore
     * @throws IOException if a file is unusable; the message names the file and the reason
     */
    public static SSLContext contextWithCertificate(KeyStoreSource certificate, @Nullable KeyStoreSource authorities)
            throws IOException {
        return context(new KeyManager[] {ReloadingKeyManager.of(certificate)}, trust(authorities));
    }

    /** Creates a context without a client certificate. */
    public static SSLContext contextTrusting(KeyStoreSource authorities) throws IOException {
        return context(null, trust(authorities));
    }

    /**
     * Returns Vert.x client options with host name verification. Blocks.
     *
     * @param certificate the client certificate, or null for none
     */
    public static NetClientOptions clientOptions(
            @Nullable KeyStoreSource certificate, @Nullable KeyStoreSource authorities) throws IOException {
        return clientOptions(
                new NetClientOptions(),
                certificate == null ? null : ReloadingKeyManager.of(certificate),
                authorities == null ? null : CertificateTrustStore.of(authorities, null));
    }

    static NetClientOptions clientOptions(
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

    /** Trusts the CAs in the JVM truststore and those in the file. Blocks. */
    public static TrustOptions jvmTrustAnd(KeyStoreSource authorities) throws IOException {
        List<X509Certificate> all = new ArrayList<>(
                List.of(CertificateTrustStore.of(authorities, null).getAcceptedIssuers()));
        try {
            all.addAll(List.of(trustManager(null).getAcceptedIssuers()));
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < all.size(); i++) {
                store.setCertificateEntry("ca-" + i, all.get(i));
            }
            return TrustOptions.wrap(trustManager(store));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot combine " + authorities + " with the JVM truststore: " + e.getMessage(), e);
        }
    }

    static X509TrustManager trustingNoCa() throws IOException {
        try {
            KeyStore empty = KeyStore.getInstance(KeyStore.getDefaultType());
            empty.load(null, null);
            return trustManager(empty);
        } catch (GeneralSecurityException e) {
            throw new IOException("this JVM does not support TLS: " + e.getMessage(), e);
        }
    }

    /** @param store null for the JVM truststore */
    private static X509TrustManager trustManager(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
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
