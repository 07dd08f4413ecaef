package io.latchkey.server.security.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;

/** Creates and signs CRLs, which the JDK can only parse. */
public final class TestRevocations {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int SEQUENCE = 0x30;
    private static final int TIME_TAG = 0x17;
    /** The algorithm identifier of ECDSA with SHA-256. */
    private static final byte[] ALGORITHM = {0x30, 10, 6, 8, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 4, 3, 2};

    private TestRevocations() {}

    /** Returns a DER-encoded CRL, issued by {@code authority}, that lists the {@code revoked} certificates. */
    public static byte[] of(TestCertificate authority, Instant nextUpdate, TestCertificate... revoked)
            throws Exception {
        ByteArrayOutputStream entries = new ByteArrayOutputStream();
        for (TestCertificate one : revoked) {
            BigInteger serial = certificate(one).getSerialNumber();
            entries.write(tagged(SEQUENCE, tagged(2, serial.toByteArray()), time(nextUpdate.minusSeconds(60))));
        }
        byte[] list = tagged(
                SEQUENCE,
                ALGORITHM,
                certificate(authority).getSubjectX500Principal().getEncoded(),
                time(nextUpdate.minusSeconds(60)),
                time(nextUpdate),
                revoked.length == 0 ? new byte[0] : tagged(SEQUENCE, entries.toByteArray()));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign((PrivateKey) store(authority).getKey(alias(authority), password()));
        signature.update(list);
        return tagged(SEQUENCE, list, ALGORITHM, tagged(3, new byte[1], signature.sign()));
    }

    /** Writes a CRL to a PEM file. */
    public static Path write(Path file, byte[] list) throws Exception {
        String base64 = Base64.getMimeEncoder().encodeToString(list);
        return Files.writeString(file, "-----BEGIN X509 CRL-----\r\n" + base64 + "\r\n-----END X509 CRL-----\r\n");
    }

    private static KeyStore store(TestCertificate of) throws Exception {
        return KeyStore.getInstance(of.store().toFile(), password());
    }

    private static char[] password() {
        return TestCertificate.PASSWORD.toCharArray();
    }

    private static String alias(TestCertificate of) throws Exception {
        return store(of).aliases().nextElement();
    }

    private static X509Certificate certificate(TestCertificate of) throws Exception {
        return (X509Certificate) store(of).getCertificate(alias(of));
    }

    private static byte[] time(Instant at) {
        return tagged(TIME_TAG, TIME.format(at).getBytes(StandardCharsets.US_ASCII));
    }

    /** Encodes one DER element of less than 64 KiB. */
    private static byte[] tagged(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        List.of(parts).forEach(content::writeBytes);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(tag);
        if (content.size() > 255) {
            all.write(0x82);
            all.write(content.size() >> 8);
        } else if (content.size() > 127) {
            all.write(0x81);
        }
        all.write(content.size());
        all.writeBytes(content.toByteArray());
        return all.toByteArray();
    }
}
