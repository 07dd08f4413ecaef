package io.latchkey.certificates;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file with certificates and possibly a private key, in PEM, DER, PKCS#7, PKCS#12 or Java keystore format. The format
 * is detected from the content.
 *
 * @param name the file name for messages
 */
public record CertificateFile(String name, byte[] content) {
    private static final byte JCEKS_FIRST_BYTE = (byte) 0xce;

    /**
     * Returns the CA certificates as an in-memory keystore, ignoring any private key.
     *
     * @param password the keystore password, or null
     * @throws IOException if there is no certificate or the file is unreadable
     */
    public KeyStore trustStore(@Nullable String password) throws IOException {
        List<Certificate> certificates = certificates();
        return certificates.isEmpty() ? load(password) : store(certificates, null, null);
    }

    /**
     * Returns the certificate, its chain and its private key as an in-memory keystore. The key keeps the same password.
     *
     * @param keyFile a separate file with the private key, or null
     * @param password the password of the keystore or key, or null
     * @throws IOException if the files are unusable
     */
    public KeyStore identity(@Nullable CertificateFile keyFile, @Nullable String password) throws IOException {
        List<Certificate> certificates = certificates();
        CertificateFile withKey = keyFile == null ? this : keyFile;
        return certificates.isEmpty() ? load(password) : store(certificates, withKey.key(password), password);
    }

    private KeyStore load(@Nullable String password) throws IOException {
        try {
            // The PKCS#12 implementation also reads JKS.
            KeyStore store =
                    KeyStore.getInstance(content.length > 0 && content[0] == JCEKS_FIRST_BYTE ? "JCEKS" : "PKCS12");
            store.load(new ByteArrayInputStream(content), secret(password));
            if (store.size() > 0) {
                return store;
            }
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            // Java throws any of these for a corrupt keystore.
            if (e.getCause() instanceof UnrecoverableKeyException) {
                String reason = password == null ? "a password is required" : "wrong password";
                throw new IOException("cannot read " + name + ": " + reason, e);
            }
            throw unreadable("the file is corrupt or has another format; it must be PEM, PKCS#12, JKS or DER", e);
        }
        throw new IOException(name
                + " contains no trusted certificates. Java ignores the certificates in an OpenSSL PKCS#12 file without"
                + " a key; provide them in PEM format");
    }

    /** Returns none if the file can only be a keystore. */
    private List<Certificate> certificates() throws IOException {
        List<PemBlock> blocks = blocks();
        List<Certificate> found = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            if (blocks.isEmpty()) {
                return List.copyOf(factory.generateCertificates(new ByteArrayInputStream(content)));
            }
            for (PemBlock block : blocks) {
                if (block.isCertificate()) { // OpenSSL may append trust settings to it.
                    found.add(factory.generateCertificate(open(block)));
                } else if (block.isCertificateBundle()) {
                    found.addAll(factory.generateCertificates(open(block)));
                }
            }
        } catch (CertificateException | IOException e) {
            if (blocks.isEmpty()) {
                return List.of();
            }
            throw unreadable("a certificate is corrupt: " + e.getMessage(), e);
        }
        if (found.isEmpty()) {
            throw lacks("a certificate", blocks);
        }
        return found;
    }

    private static InputStream open(PemBlock block) throws IOException {
        return new ByteArrayInputStream(block.bytes(null));
    }

    private PrivateKey key(@Nullable String password) throws IOException {
        List<PemBlock> blocks = blocks();
        List<PemBlock> keys = blocks.stream().filter(PemBlock::isKey).toList();
        if (keys.isEmpty() && !blocks.isEmpty()) {
            throw lacks("a private key", blocks);
        }
        try {
            return PrivateKeys.parse(keys.isEmpty() ? content : keys.getLast().bytes(password), password);
        } catch (IOException e) {
            throw unreadable(e.getMessage(), e);
        }
    }

    private List<PemBlock> blocks() throws IOException {
        try {
            return PemBlock.of(new String(content, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw unreadable(e.getMessage(), e);
        }
    }

    private KeyStore store(List<Certificate> certificates, @Nullable PrivateKey key, @Nullable String password)
            throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            if (key != null) {
                store.setKeyEntry("key", key, secret(password), chain(key, certificates));
            }
            for (int i = 0; i < certificates.size(); i++) {
                store.setCertificateEntry("certificate-" + i, certificates.get(i));
            }
            return store;
        } catch (GeneralSecurityException e) {
            throw unreadable(e.getMessage(), e);
        }
    }

    /**
     * Orders certificates as TLS requires, omitting unrelated ones: the key's certificate first, each followed by its
     * issuer. If none matches the key, the chain starts with the first.
     */
    private static Certificate[] chain(PrivateKey key, List<Certificate> all) throws GeneralSecurityException {
        Certificate link = all.getFirst();
        for (Certificate each : all) {
            if (KeyPairs.matches(key, each.getPublicKey())) {
                link = each;
                break;
            }
        }
        Set<Certificate> chain = new LinkedHashSet<>();
        while (link != null && chain.add(link)) {
            X509Certificate signed = (X509Certificate) link;
            link = all.stream()
                    .filter(each -> hasSigned((X509Certificate) each, signed))
                    .findFirst()
                    .orElse(null);
        }
        return chain.toArray(Certificate[]::new);
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate signed) {
        if (!issuer.getSubjectX500Principal().equals(signed.getIssuerX500Principal())) {
            return false;
        }
        try {
            signed.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false; // An earlier CA with the same name.
        }
    }

    private static char[] secret(@Nullable String password) {
        return password == null ? new char[0] : password.toCharArray();
    }

    private IOException unreadable(@Nullable String reason, Exception cause) {
        return new IOException("cannot read certificates or a key from " + name + ": " + reason, cause);
    }

    private IOException lacks(String expected, List<PemBlock> blocks) {
        return new IOException(name + " must contain " + expected + ", but contains "
                + blocks.stream().map(PemBlock::toString).distinct().collect(Collectors.joining(", ")));
    }

    @Override
    public String toString() {
        return name;
    }
}
