package io.latchkey.certificates;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts password-protected private keys. The JDK has all the ciphers, but reads neither OpenSSL's traditional
 * format nor PBES2 with 3DES, which {@code openssl req} long used by default. Object identifiers are in hexadecimal.
 */
final class PrivateKeyDecryptor {
    private static final String PBES2 = "2a864886f70d01050d";
    private static final String PBKDF2 = "2a864886f70d01050c";

    private static final Map<String, String> DIGESTS = Map.ofEntries(
            Map.entry("2a864886f70d0207", "SHA1"),
            Map.entry("2a864886f70d0208", "SHA224"),
            Map.entry("2a864886f70d0209", "SHA256"),
            Map.entry("2a864886f70d020a", "SHA384"),
            Map.entry("2a864886f70d020b", "SHA512"));

    private static final List<CipherSpec> CIPHERS = List.of(
            new CipherSpec("AES-128-CBC", "608648016503040102", "AES", 16),
            new CipherSpec("AES-192-CBC", "608648016503040116", "AES", 24),
            new CipherSpec("AES-256-CBC", "60864801650304012a", "AES", 32),
            new CipherSpec("DES-EDE3-CBC", "2a864886f70d0307", "DESede", 24),
            new CipherSpec("DES-CBC", "2b0e030207", "DES", 8));

    private static final int SALT_BYTES = 8;
    /** More iterations would take minutes of CPU time. Typical counts range from 2,048 to a few hundred thousand. */
    private static final int ITERATIONS_MAX = 10_000_000;

    private record CipherSpec(String openSslName, String id, String algorithm, int keyBytes) {
        static CipherSpec of(String nameOrId) throws NoSuchAlgorithmException {
            return CIPHERS.stream()
                    .filter(each -> each.openSslName.equals(nameOrId) || each.id.equals(nameOrId))
                    .findFirst()
                    .orElseThrow(() -> new NoSuchAlgorithmException(nameOrId));
        }

        byte[] decrypt(byte[] key, byte[] iv, byte[] bytes) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
            cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, 0, keyBytes, algorithm), new IvParameterSpec(iv));
            return cipher.doFinal(bytes);
        }
    }

    private interface Scheme {
        byte[] decrypt(String password) throws IOException, GeneralSecurityException;
    }

    private PrivateKeyDecryptor() {}

    static byte[] decryptPkcs8(byte[] der, @Nullable String password) throws IOException {
        List<Der> parts = Der.sequence(der, 2);
        List<Der> algorithm = parts.get(0).parts(2);
        return id(algorithm).equals(PBES2)
                ? decrypt(
                        password,
                        given -> pbes2(algorithm.get(1).parts(2), parts.get(1).content(), given))
                : decrypt(password, given -> pbes1(new EncryptedPrivateKeyInfo(der), given));
    }

    /** @param cipher the cipher's name in the PEM header {@code DEK-Info}, where {@code iv} follows it */
    static byte[] decryptTraditional(String cipher, String iv, byte[] bytes, @Nullable String password)
            throws IOException {
        return decrypt(
                password,
                given -> traditional(CipherSpec.of(cipher), HexFormat.of().parseHex(iv), bytes, given));
    }

    private static byte[] decrypt(@Nullable String password, Scheme scheme) throws IOException {
        if (password == null) {
            throw new IOException("the key is encrypted, but no password was provided");
        }
        try {
            byte[] plain = scheme.decrypt(password);
            if (plain.length == 0 || plain[0] != Der.SEQUENCE) {
                throw new BadPaddingException("the padding is valid, but the content is not a key");
            }
            return plain;
        } catch (BadPaddingException | InvalidKeyException e) {
            throw new IOException("wrong password for the key", e);
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the key uses an encryption scheme that the JVM does not support (" + e.getMessage()
                            + "); convert it with 'openssl pkcs8 -topk8 -v2 aes256'",
                    e);
        } catch (IllegalArgumentException e) {
            throw new IOException("the key is corrupt: " + e.getMessage(), e);
        }
    }

    private static byte[] pbes1(EncryptedPrivateKeyInfo info, String password) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(info.getAlgName());
        SecretKey key = derive(info.getAlgName(), new PBEKeySpec(password.toCharArray()));
        cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
        return cipher.doFinal(info.getEncryptedData());
    }

    /** See RFC 8018, appendices A.2 and A.4. */
    private static byte[] pbes2(List<Der> scheme, byte[] bytes, String password)
            throws IOException, GeneralSecurityException {
        List<Der> function = scheme.get(0).parts(2);
        List<Der> encryption = scheme.get(1).parts(2);
        List<Der> parameters = function.get(1).parts(2);
        Der last = parameters.getLast();
        String digest = last.tag() == Der.SEQUENCE ? DIGESTS.get(id(last.parts(1))) : "SHA1";
        int rounds = new BigInteger(parameters.get(1).content()).intValue();
        if (!id(function).equals(PBKDF2) || digest == null || rounds > ITERATIONS_MAX) {
            throw new NoSuchAlgorithmException("not PBKDF2 with SHA and at most " + ITERATIONS_MAX + " iterations");
        }
        CipherSpec cipher = CipherSpec.of(id(encryption));
        byte[] salt = parameters.get(0).content();
        PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, rounds, Byte.SIZE * cipher.keyBytes);
        byte[] key = derive("PBKDF2WithHmac" + digest, spec).getEncoded();
        return cipher.decrypt(key, encryption.get(1).content(), bytes);
    }

    /** Derives the key like OpenSSL's {@code EVP_BytesToKey}. */
    private static byte[] traditional(CipherSpec cipher, byte[] iv, byte[] bytes, String password)
            throws GeneralSecurityException {
        MessageDigest digest = MessageDigest.getInstance("MD5");
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        byte[] block = new byte[0];
        while (key.size() < cipher.keyBytes) {
            digest.update(block);
            digest.update(password.getBytes(StandardCharsets.UTF_8));
            digest.update(iv, 0, SALT_BYTES);
            block = digest.digest();
            key.writeBytes(block);
        }
        return cipher.decrypt(key.toByteArray(), iv, bytes);
    }

    private static SecretKey derive(String algorithm, PBEKeySpec spec) throws GeneralSecurityException {
        return SecretKeyFactory.getInstance(algorithm).generateSecret(spec);
    }

    private static String id(List<Der> algorithm) {
        return HexFormat.of().formatHex(algorithm.getFirst().content());
    }
}
