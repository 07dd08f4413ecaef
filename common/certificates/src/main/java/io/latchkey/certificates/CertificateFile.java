package io.latchkey.certificates;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file with certificates and possibly a private key, in PEM, DER, PKCS#7, PKCS#12 or Java keystore format. The format
 * is detected from the content.
 *
 * @param name the file name for messages
 */
public record CertificateFile(String name, byte[] content) {
    private static final byte[] JKS = {(byte) 0xfe, (byte) 0xed, (byte) 0xfe, (byte) 0xed};
    private static final byte[] JCEKS = {(byte) 0xce, (byte) 0xce, (byte) 0xce, (byte) 0xce};
    private static final int PKCS12_VERSION = 3;

    /**
     * Returns the CA certificates as an in-memory keystore, ignoring any private key.
     *
     * @param password the keystore password, or null
     * @throws IOException if there is no certificate or the file is unreadable
     */
    public KeyStore trustStore(@Nullable String password) throws IOException {
        String type = storeType();
        return type == null ? store(certificates(parts()), null, null) : store(type, password);
    }

    /**
     * Returns the certificate, its chain and its private key as an in-memory keystore. The key keeps the same password.
     *
     * @param keyFile a separate file with the private key, or null
     * @param password the password of the keystore or key, or null
     * @throws IOException if the files are unusable
     */
    public KeyStore identity(@Nullable CertificateFile keyFile, @Nullable String password) throws IOException {
        String type = storeType();
        if (type != null) {
            return store(type, password);
        }
        List<PemBlock> parts = parts();
        List<X509Certificate> certificates = certificates(parts);
        CertificateFile withKey = keyFile == null ? this : keyFile;
        return store(certificates, withKey.key(password), password);
    }

    private boolean startsWith(byte[] with) {
        return content.length > with.length && Arrays.equals(content, 0, with.length, with, 0, with.length);
    }

    private @Nullable String storeType() {
        if (startsWith(JKS)) {
            return "JKS";
        }
        if (startsWith(JCEKS)) {
            return "JCEKS";
        }
        try {
            Der first =
                    PemBlock.isPem(content) ? null : Der.sequence(content, 1).get(0);
            return first != null && first.tag() == Der.INTEGER && first.number() == PKCS12_VERSION ? "PKCS12" : null;
        } catch (IOException e) {
            // Java also accepts PKCS#12 in a non-DER encoding, which has no leading length.
            return content.length > 1 && content[0] == Der.SEQUENCE && content[1] == (byte) 0x80 ? "PKCS12" : null;
        }
    }

    private KeyStore store(String type, @Nullable String password) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(type);
            store.load(new ByteArrayInputStream(content), secret(password));
            if (store.size() == 0) {
                throw new IOException(name
                        + " contains no trusted certificates. Java ignores the certificates in an OpenSSL PKCS#12 file without"
                        + " a key; provide them in PEM format");
            }
            return store;
        } catch (GeneralSecurityException
                | IOException
                | RuntimeException e) { // Java throws any of these for a corrupt keystore.
            if (e.getCause() instanceof UnrecoverableKeyException) {
                String reason = password == null ? "a password is required" : "wrong password";
                throw new IOException("cannot read " + name + ": " + reason, e);
            }
            String reason = e.getMessage() == null ? "the file is corrupt" : e.getMessage();
            throw reason.startsWith(name) ? new IOException(reason, e) : unreadable(reason, e);
        }
    }

    private static char[] secret(@Nullable String password) {
        return password == null ? new char[0] : password.toCharArray();
    }

    private IOException unreadable(String reason, Exception cause) {
        return new IOException("cannot read certificates or a key from " + name + ": " + reason, cause);
    }

    private List<PemBlock> parts() throws IOException {
        try {
            return PemBlock.of(content);
        } catch (IOException e) {
            throw unreadable(String.valueOf(e.getMessage()), e);
        }
    }

    private List<X509Certificate> certificates(List<PemBlock> parts) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemBlock part : parts) {
            certificates.addAll(certificates(part));
        }
        if (certificates.isEmpty()) {
            throw new IOException(name + " must contain a certificate, but contains " + describe(parts));
        }
        return certificates;
    }

    private List<X509Certificate> certificates(PemBlock part) throws IOException {
        List<X509Certificate> found = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            switch (part.label()) {
                case PemBlock.CERTIFICATE, "TRUSTED CERTIFICATE", "X509 CERTIFICATE" ->
                    found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(part.bytes())));
                case PemBlock.SEVERAL_CERTIFICATES, "CMS" -> {
                    for (Certificate each : factory.generateCertificates(new ByteArrayInputStream(part.bytes()))) {
                        found.add((X509Certificate) each);
                    }
                }
                default -> {
                    // A key, or an irrelevant block such as parameters or a certificate request.
                }
            }
            return found;
        } catch (GeneralSecurityException e) {
            throw unreadable("a certificate is corrupt: " + e.getMessage(), e);
        }
    }

    private PrivateKey key(@Nullable String password) throws IOException {
        byte[] curve = null;
        PrivateKey key = null;
        List<PemBlock> parts = parts();
        for (PemBlock part : parts) {
            if (part.label().equals("EC PARAMETERS")) {
                curve = part.bytes();
            } else if (part.isKey()) {
                try {
                    key = PrivateKeys.of(part, password, curve);
                } catch (IOException e) {
                    throw unreadable(String.valueOf(e.getMessage()), e);
                }
            }
        }
        if (key == null) {
            throw new IOException(name + " must contain a private key, but contains " + describe(parts));
        }
        return key;
    }

    private static String describe(List<PemBlock> parts) {
        return parts.isEmpty()
                ? "nothing recognizable"
                : parts.stream().map(PemBlock::toString).distinct().collect(Collectors.joining(", "));
    }

    private KeyStore store(List<X509Certificate> certificates, @Nullable PrivateKey key, @Nullable String password)
            throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            if (key != null) {
                Certificate[] chain = CertificateChain.of(key, certificates).toArray(Certificate[]::new);
                store.setKeyEntry("key", key, secret(password), chain);
            }
            for (int i = 0; i < certificates.size(); i++) {
                store.setCertificateEntry("certificate-" + i, certificates.get(i));
            }
            return store;
        } catch (GeneralSecurityException e) {
            throw unreadable(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /** Orders certificates as TLS requires: the key's certificate first, each followed by its issuer. */
    private static final class CertificateChain {
        private CertificateChain() {}

        /** Builds the chain, omitting unrelated certificates. If none matches the key, it starts with the first. */
        static List<X509Certificate> of(PrivateKey key, List<X509Certificate> all) throws GeneralSecurityException {
            X509Certificate next = all.get(0);
            for (X509Certificate each : all) {
                if (KeyPairs.matches(key, each.getPublicKey())) {
                    next = each;
                    break;
                }
            }
            List<X509Certificate> chain = new ArrayList<>();
            for (X509Certificate link = next; link != null; link = signer(link, all)) {
                if (chain.contains(link)) {
                    break; // The last certificate is self-signed.
                }
                chain.add(link);
            }
            return chain;
        }

        private static @Nullable X509Certificate signer(X509Certificate signed, List<X509Certificate> all) {
            for (X509Certificate each : all) {
                if (each.getSubjectX500Principal().equals(signed.getIssuerX500Principal()) && hasSigned(each, signed)) {
                    return each;
                }
            }
            return null;
        }

        private static boolean hasSigned(X509Certificate one, X509Certificate other) {
            try {
                other.verify(one.getPublicKey());
                return true;
            } catch (GeneralSecurityException e) {
                return false; // An earlier CA with the same name.
            }
        }
    }

    /** Parses private keys in PKCS#8, or in the legacy RSA (PKCS#1) and elliptic curve (SEC1) formats. */
    private static final class PrivateKeys {
        private static final String RSA = "1.2.840.113549.1.1.1";
        private static final String EC = "1.2.840.10045.2.1";
        private static final Map<String, String> ALGORITHMS = Map.of(
                RSA,
                "RSA",
                "1.2.840.113549.1.1.10",
                "RSASSA-PSS",
                EC,
                "EC",
                "1.3.101.112",
                "Ed25519",
                "1.3.101.113",
                "Ed448");

        private static final byte[] VERSION = Der.encode(Der.INTEGER, new byte[1]);
        private static final byte[] RSA_ID = {6, 9, 42, -122, 72, -122, -9, 13, 1, 1, 1};
        private static final byte[] EC_ID = {6, 7, 42, -122, 72, -50, 61, 2, 1};
        private static final byte[] NO_PARAMETERS = {5, 0};

        private PrivateKeys() {}

        /**
         * @param curve the curve parameters found elsewhere in the file, or null
         * @throws IOException if the key is unusable; the message is meant to follow the file name
         */
        static PrivateKey of(PemBlock part, @Nullable String password, byte @Nullable [] curve) throws IOException {
            byte[] bytes = part.headers().getOrDefault("Proc-Type", "").contains("ENCRYPTED")
                    ? PrivateKeyDecryptor.decryptKey(
                            part.headers().getOrDefault("DEK-Info", ""), part.bytes(), password)
                    : part.bytes();
            return switch (part.label()) {
                case PemBlock.KEY -> key(bytes);
                case PemBlock.ENCRYPTED_KEY -> key(PrivateKeyDecryptor.decryptKey(bytes, password));
                case PemBlock.RSA_KEY -> key(pkcs8(RSA_ID, NO_PARAMETERS, bytes));
                case PemBlock.EC_KEY -> key(pkcs8(EC_ID, curve(bytes, curve), bytes));
                default -> throw new IOException("it contains " + part);
            };
        }

        private static byte[] pkcs8(byte[] algorithm, byte[] parameters, byte[] key) {
            return Der.encode(
                    Der.SEQUENCE,
                    VERSION,
                    Der.encode(Der.SEQUENCE, algorithm, parameters),
                    Der.encode(Der.OCTETS, key));
        }

        private static byte[] curve(byte[] key, byte @Nullable [] otherwise) throws IOException {
            for (Der part : Der.sequence(key, 2)) {
                if (part.tag() == Der.OPTIONAL) {
                    return part.content();
                }
            }
            if (otherwise == null) {
                throw new IOException("the key does not specify its curve");
            }
            return otherwise;
        }

        private static PrivateKey key(byte[] pkcs8) throws IOException {
            List<Der> algorithm = Der.sequence(pkcs8, 3).get(1).parts(1);
            String id = algorithm.get(0).objectId();
            String name = ALGORITHMS.get(id);
            if (name == null) {
                throw new IOException("unsupported key algorithm " + id + "; TLS requires RSA, EC or EdDSA");
            }
            if (id.equals(EC) && algorithm.size() > 1 && algorithm.get(1).tag() == Der.SEQUENCE) {
                throw new IOException(
                        "the key uses explicit curve parameters; convert it with 'openssl ec -param_enc named_curve'");
            }
            try {
                return KeyFactory.getInstance(name).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (GeneralSecurityException e) {
                throw new IOException("the JVM cannot load the " + name + " key: " + e.getMessage(), e);
            }
        }
    }

    /**
     * One block of a PEM file, or a whole DER file.
     *
     * @param label the type, as in the PEM BEGIN line
     * @param headers the headers between that line and the data
     */
    private record PemBlock(String label, Map<String, String> headers, byte[] bytes) {
        static final String CERTIFICATE = "CERTIFICATE";
        static final String SEVERAL_CERTIFICATES = "PKCS7";
        static final String KEY = "PRIVATE KEY";
        static final String ENCRYPTED_KEY = "ENCRYPTED PRIVATE KEY";
        static final String RSA_KEY = "RSA PRIVATE KEY";
        static final String EC_KEY = "EC PRIVATE KEY";

        private static final String MARK = "-----BEGIN ";
        private static final Pattern PART =
                Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);
        private static final Pattern HEADER = Pattern.compile("([A-Za-z-]+):\\s*(.*)");

        /** File types that are commonly mistaken for a certificate or its key. */
        private static final Map<String, String> MISTAKEN_TYPES = Map.of(
                "CERTIFICATE REQUEST", "a certificate signing request (CSR)",
                "NEW CERTIFICATE REQUEST", "a certificate signing request (CSR)",
                "PUBLIC KEY", "a public key",
                "OPENSSH PRIVATE KEY", "an OpenSSH key; convert it with 'ssh-keygen -p -m PEM -f FILE'",
                "DSA PRIVATE KEY", "a DSA key, which TLS no longer supports",
                "X509 CRL", "a certificate revocation list (CRL)",
                "PGP PRIVATE KEY BLOCK", "a PGP key");

        static boolean isPem(byte[] file) {
            return new String(file, StandardCharsets.ISO_8859_1).contains(MARK);
        }

        /** @throws IOException if the file is truncated */
        static List<PemBlock> of(byte[] file) throws IOException {
            return isPem(file) ? ofPem(new String(file, StandardCharsets.ISO_8859_1)) : List.of(ofDer(file));
        }

        private static List<PemBlock> ofPem(String text) throws IOException {
            List<PemBlock> parts = new ArrayList<>();
            Matcher found = PART.matcher(text);
            int end = 0;
            while (found.find()) {
                parts.add(part(found.group(1), found.group(2)));
                end = found.end();
            }
            int rest = text.indexOf(MARK, end);
            if (rest >= 0) {
                throw new IOException("the file is truncated: '"
                        + text.substring(rest).lines().findFirst().orElse("") + "' has no END line");
            }
            return parts;
        }

        private static PemBlock part(String label, String text) throws IOException {
            Map<String, String> headers = new TreeMap<>();
            StringBuilder base64 = new StringBuilder();
            text.lines().map(String::strip).forEach(line -> {
                Matcher header = HEADER.matcher(line);
                if (header.matches()) {
                    headers.put(header.group(1), header.group(2));
                } else {
                    base64.append(line);
                }
            });
            try {
                return new PemBlock(label, headers, Base64.getDecoder().decode(base64.toString()));
            } catch (IllegalArgumentException e) {
                throw new IOException("the block '" + MARK + label + "-----' is corrupt: " + e.getMessage(), e);
            }
        }

        /** Detects the type from the first elements. */
        private static PemBlock ofDer(byte[] file) throws IOException {
            List<Der> parts;
            try {
                parts = Der.sequence(file, 2);
            } catch (IOException e) {
                throw new IOException("the format must be PEM, PKCS#12, JKS or DER", e);
            }
            Der first = parts.get(0);
            int second = parts.get(1).tag();
            String label = CERTIFICATE;
            if (first.tag() == Der.OBJECT_ID) {
                label = SEVERAL_CERTIFICATES;
            } else if (first.tag() == Der.INTEGER) {
                label = second == Der.SEQUENCE ? KEY : second == Der.OCTETS ? EC_KEY : RSA_KEY;
            } else if (second == Der.OCTETS) {
                label = ENCRYPTED_KEY;
            }
            return new PemBlock(label, Map.of(), file);
        }

        boolean isKey() {
            return label.endsWith(KEY) && !MISTAKEN_TYPES.containsKey(label);
        }

        /** Describes the block for a user who expected something else in the file. */
        @Override
        public String toString() {
            return label.contains(CERTIFICATE) && !MISTAKEN_TYPES.containsKey(label)
                    ? "a certificate"
                    : isKey() ? "a private key" : MISTAKEN_TYPES.getOrDefault(label, "'" + label + "'");
        }
    }
}
