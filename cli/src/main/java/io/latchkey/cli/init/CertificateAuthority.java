package io.latchkey.cli.init;

import io.latchkey.certificates.KeyPairs;
import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.cli.support.CliException;
import io.latchkey.server.common.WallClock;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** The CA of one cluster. Its certificates have the extensions that strict verifiers, such as Python's, require. */
record CertificateAuthority(Identity identity) {
    private static final Duration CA_LIFETIME = Duration.ofDays(3_650);
    private static final Duration SERVER_LIFETIME = Duration.ofDays(365);

    /** A certificate is also valid at once on a host whose clock is behind. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final int SERIAL_BITS = 128;
    private static final int COMMON_NAME_CHARS_MAX = 64;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** A certificate and its private key. */
    record Identity(X509Certificate certificate, PrivateKey key) {
        String certificatePem() throws IOException, GeneralSecurityException {
            return pem(certificate);
        }

        String keyPem() throws IOException {
            return pem("PRIVATE KEY", key.getEncoded());
        }

        Instant expires() {
            return certificate.getNotAfter().toInstant();
        }
    }

    static CertificateAuthority create() throws IOException, GeneralSecurityException {
        KeyPair keys = newKeys();
        // A client that trusts several clusters finds each CA by its name.
        X500Principal name =
                new X500Principal("CN=Latchkey CA " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        X509v3CertificateBuilder builder = builder(name, name, keys.getPublic(), now().plus(CA_LIFETIME))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new CertificateAuthority(new Identity(sign(builder, keys.getPrivate()), keys.getPrivate()));
    }

    /** Reads the CA whose key is in the key file. The certificate file may also list other CAs. */
    static CertificateAuthority read(Path certificateFile, Path keyFile) throws IOException, GeneralSecurityException {
        KeyStoreSource source = new KeyStoreSource(certificateFile, keyFile, null);
        KeyStore store = source.identity(source.contents());
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, new char[0]) instanceof PrivateKey key
                    && store.getCertificate(alias) instanceof X509Certificate certificate
                    && certificate.getBasicConstraints() >= 0
                    && KeyPairs.matches(key, certificate.getPublicKey())) {
                Identity identity = new Identity(certificate, key);
                if (identity.expires().isBefore(now())) {
                    throw new CliException(
                            "the CA in " + certificateFile + " expired at " + identity.expires() + "; replace it");
                }
                return new CertificateAuthority(identity);
            }
        }
        throw new CliException(certificateFile + " must contain the CA certificate of the key in " + keyFile);
    }

    /** Issues a certificate with a new key. It also serves as a client certificate, for connections to peers. */
    Identity issue(Collection<HostName> names) throws IOException, GeneralSecurityException {
        KeyPair keys = newKeys();
        // With the prefix, the common name is never that of a user, even on a port that trusts this CA for clients.
        String common = "Latchkey server " + names.iterator().next();
        X500Principal subject =
                new X500Principal("CN=" + common.substring(0, Math.min(common.length(), COMMON_NAME_CHARS_MAX)));
        Instant expires = Collections.min(List.of(now().plus(SERVER_LIFETIME), identity.expires()));
        GeneralName[] alternatives = names.stream()
                .map(name ->
                        new GeneralName(name.isAddress() ? GeneralName.iPAddress : GeneralName.dNSName, name.text()))
                .toArray(GeneralName[]::new);
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        X509v3CertificateBuilder builder = builder(
                        identity.certificate().getSubjectX500Principal(), subject, keys.getPublic(), expires)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives))
                .addExtension(Extension.authorityKeyIdentifier, false, keyIdentifier());
        return new Identity(sign(builder, identity.key()), keys.getPrivate());
    }

    /** Returns what a server sends after its own certificate: an intermediate CA, for clients that trust only the root. */
    String chainPem() throws IOException, GeneralSecurityException {
        X509Certificate own = identity.certificate();
        return own.getSubjectX500Principal().equals(own.getIssuerX500Principal()) ? "" : pem(own);
    }

    static String pem(X509Certificate certificate) throws IOException, GeneralSecurityException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    private static String pem(String type, byte[] content) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        }
        return text.toString();
    }

    /** Repeats the CA's own identifier, which another tool may have derived differently. */
    private AuthorityKeyIdentifier keyIdentifier() throws GeneralSecurityException {
        SubjectKeyIdentifier own = SubjectKeyIdentifier.fromExtensions(
                new JcaX509CertificateHolder(identity.certificate()).getExtensions());
        return own != null
                ? new AuthorityKeyIdentifier(own.getKeyIdentifier())
                : new JcaX509ExtensionUtils()
                        .createAuthorityKeyIdentifier(identity.certificate().getPublicKey());
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, PublicKey key, Instant expires)
            throws IOException, GeneralSecurityException {
        BigInteger serial = new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE);
        return new JcaX509v3CertificateBuilder(
                        issuer, serial, Date.from(now().minus(BACKDATING)), Date.from(expires), subject, key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default ->
                throw new CliException("the CA's key must be an ECDSA or RSA key for browsers to accept it, but is "
                        + key.getAlgorithm());
        };
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(algorithm).build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    /** P-256 has the cheapest handshakes among the key types that every client supports. */
    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
        return generator.generateKeyPair();
    }

    private static Instant now() {
        return Instant.ofEpochMilli(WallClock.nowMs());
    }
}
