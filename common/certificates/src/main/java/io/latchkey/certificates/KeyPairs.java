package io.latchkey.certificates;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAKey;
import java.util.Map;

/** Checks whether a private and a public key form a pair. */
public final class KeyPairs {
    private static final Map<String, String> SIGNATURES =
            Map.of("EC", "SHA256withECDSA", "EdDSA", "EdDSA", "Ed25519", "Ed25519", "Ed448", "Ed448");
    private static final byte[] TEST_MESSAGE = {1, 2, 3};

    private KeyPairs() {}

    /** Compares the modulus of RSA keys. For other types, signs with one key and verifies with the other. */
    public static boolean matches(PrivateKey key, PublicKey other) throws GeneralSecurityException {
        if (key instanceof RSAKey one && other instanceof RSAKey another) {
            return one.getModulus().equals(another.getModulus());
        }
        String algorithm = SIGNATURES.get(key.getAlgorithm());
        if (algorithm == null || !key.getAlgorithm().equals(other.getAlgorithm())) {
            return false;
        }
        Signature signing = Signature.getInstance(algorithm);
        signing.initSign(key);
        signing.update(TEST_MESSAGE);
        Signature checking = Signature.getInstance(algorithm);
        checking.initVerify(other);
        checking.update(TEST_MESSAGE);
        return checking.verify(signing.sign());
    }
}
