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

/** A self-signed certificate, which is its own authority: as PKCS#12 and in PEM. */
public record TestCertificate(X509Certificate itself, Path store, Path certificate, Path key) {
    public static final String PASSWORD = "changeit";

    /** @param place as {@code ip:127.0.0.1} */
    public static TestCertificate make(Path dir, String name, String place) throws Exception {
        return make(dir, name, place, 90);
    }

    /** One that ends after so many days. */
    public static TestCertificate make(Path dir, String name, String place, int days) throws Exception {
        Instant now = Instant.now();
        CertificateBuilder builder = new CertificateBuilder()
                .ecp256()
                .setIsCertificateAuthority(true)
                .subject("CN=" + name)
                .notBefore(now)
                .notAfter(now.plus(Duration.ofDays(days)));
        for (String one : place.split(",")) {
            String what = one.substring(one.indexOf(':') + 1);
            if (one.startsWith("ip:")) {
                builder.addSanIpAddress(what);
            } else {
                builder.addSanDnsName(what);
            }
        }
        X509Bundle made = builder.buildSelfSigned();
        Path store = dir.resolve(name + ".p12");
        char[] password = PASSWORD.toCharArray();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, password);
        keys.setKeyEntry(name, made.getKeyPair().getPrivate(), password, new Certificate[] {made.getCertificate()});
        try (OutputStream out = Files.newOutputStream(store)) {
            keys.store(out, password);
        }
        return new TestCertificate(
                made.getCertificate(),
                store,
                Files.writeString(dir.resolve(name + ".crt"), made.getCertificatePEM()),
                Files.writeString(dir.resolve(name + ".key"), made.getPrivateKeyPEM()));
    }

    /** The settings with which HTTP API and admin UI speak TLS. */
    public Map<Setting<?>, String> forHttp() {
        return Map.of(
                Settings.HTTP_TLS_CERTIFICATE.file(),
                certificate.toString(),
                Settings.HTTP_TLS_CERTIFICATE.key(),
                key.toString());
    }

    /** The settings with which there is a port for clients that speak TLS. */
    public Map<Setting<?>, String> forClients() {
        return Map.of(
                Settings.CLIENT_TLS_PORT,
                "0",
                Settings.CLIENT_TLS_CERTIFICATE.file(),
                certificate.toString(),
                Settings.CLIENT_TLS_CERTIFICATE.key(),
                key.toString());
    }

    /** As a port has it. */
    public KeyStoreSource inPem() {
        return new KeyStoreSource(certificate, key, null);
    }
}
