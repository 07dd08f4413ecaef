package io.latchkey.server.security.tls;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** A self-signed certificate that is its own CA, in PKCS#12 and PEM format. */
public record TestCertificate(X509Certificate x509, Path store, Path certificate, Path key) {
    public static final String PASSWORD = "changeit";

    /** @param subjectAltNames comma-separated, such as {@code ip:127.0.0.1} */
    public static TestCertificate create(Path dir, String name, String subjectAltNames) throws Exception {
        return create(dir, name, subjectAltNames, 90);
    }

    /** Creates a certificate that expires after this many days. */
    public static TestCertificate create(Path dir, String name, String subjectAltNames, int days) throws Exception {
        return create(dir, name, subjectAltNames, days, CertificateBuilder.Algorithm.ecp256);
    }

    /** Creates a certificate with this key type. */
    public static TestCertificate create(
            Path dir, String name, String subjectAltNames, int days, CertificateBuilder.Algorithm key)
            throws Exception {
        Instant now = Instant.now();
        CertificateBuilder builder = new CertificateBuilder()
                .algorithm(key)
                .setIsCertificateAuthority(true)
                .subject("CN=" + name)
                .notBefore(now)
                .notAfter(now.plus(Duration.ofDays(days)));
        for (String one : subjectAltNames.split(",")) {
            String value = one.substring(one.indexOf(':') + 1);
            if (one.startsWith("ip:")) {
                builder.addSanIpAddress(value);
            } else {
                builder.addSanDnsName(value);
            }
        }
        X509Bundle bundle = builder.buildSelfSigned();
        Path store = dir.resolve(name + ".p12");
        char[] password = PASSWORD.toCharArray();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, password);
        keys.setKeyEntry(name, bundle.getKeyPair().getPrivate(), password, new Certificate[] {bundle.getCertificate()});
        try (OutputStream out = Files.newOutputStream(store)) {
            keys.store(out, password);
        }
        return new TestCertificate(
                bundle.getCertificate(),
                store,
                Files.writeString(dir.resolve(name + ".crt"), bundle.getCertificatePEM()),
                Files.writeString(dir.resolve(name + ".key"), bundle.getPrivateKeyPEM()));
    }

    /** Returns the settings that enable TLS for the HTTP API and the admin UI. */
    public Map<Setting<?>, String> forHttp() {
        return Map.of(
                Settings.HTTP_TLS_CERTIFICATE.file(),
                certificate.toString(),
                Settings.HTTP_TLS_CERTIFICATE.key(),
                key.toString());
    }

    /** Returns the settings that enable the TLS client port. */
    public Map<Setting<?>, String> forClients() {
        return Map.of(
                Settings.CLIENT_TLS_PORT,
                "0",
                Settings.CLIENT_TLS_CERTIFICATE.file(),
                certificate.toString(),
                Settings.CLIENT_TLS_CERTIFICATE.key(),
                key.toString());
    }

    /** Returns the PEM files as a key source. */
    public KeyStoreSource inPem() {
        return new KeyStoreSource(certificate, key, null);
    }
}
