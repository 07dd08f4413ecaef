package io.latchkey.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads private keys. The JDK knows only PKCS#8, so the traditional RSA (PKCS#1) and EC (SEC1) formats are wrapped in it. */
final class PrivateKeys {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

    /** The encoded identifiers rsaEncryption, with its empty parameters, and id-ecPublicKey. */
    private static final String RSA = "06092a864886f70d0101010500";

    private static final String EC = "06072a8648ce3d0201";

    private PrivateKeys() {}

    /**
     * Detects the format from the types of the first two elements.
     *
     * @throws IOException if the key is unusable; the message is meant to follow the file name
     */
    static PrivateKey parse(byte[] der, @Nullable String password) throws IOException {
        List<Der> parts = Der.sequence(der, 2);
        if (parts.getFirst().tag() == Der.SEQUENCE) {
            return fromPkcs8(PrivateKeyDecryptor.decryptPkcs8(der, password));
        }
        return fromPkcs8(
                switch (parts.get(1).tag()) {
                    case Der.INTEGER -> wrap(RSA, new byte[0], der);
                    case Der.OCTETS -> wrap(EC, Der.sequence(der, 3).get(2).content(), der);
                    default -> der;
                });
    }

    private static byte[] wrap(String algorithm, byte[] curve, byte[] key) {
        return Der.encode(
                Der.SEQUENCE,
                Der.encode(Der.INTEGER, new byte[1]),
                Der.encode(Der.SEQUENCE, HexFormat.of().parseHex(algorithm), curve),
                Der.encode(Der.OCTETS, key));
    }

    private static PrivateKey fromPkcs8(byte[] key) throws IOException {
        IOException failure =
                new IOException("the key must be an RSA, EC or EdDSA key. If an EC key uses explicit curve"
                        + " parameters, convert it with 'openssl ec -param_enc named_curve'");
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key));
            } catch (GeneralSecurityException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }
}
