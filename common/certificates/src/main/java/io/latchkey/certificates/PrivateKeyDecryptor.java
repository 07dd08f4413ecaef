package io.latchkey.certificates;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.util.Arrays;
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

/** Decrypts password-protected private keys in the formats of OpenSSL and Java. */
final class PrivateKeyDecryptor {
    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final String PBKDF2 = "1.2.840.113549.1.5.12";
    /** The PBKDF2 default if the file specifies no digest. */
    private static final String SHA1 = "1.2.840.113549.2.7";

    private static final Map<String, String> DIGESTS = Map.of(
            SHA1,
            "SHA1",
            "1.2.840.113549.2.8",
            "SHA224",
            "1.2.840.113549.2.9",
            "SHA256",
            "1.2.840.113549.2.10",
            "SHA384",
            "1.2.840.113549.2.11",
            "SHA512");
    /** Includes the ciphers that appear only in {@code DEK-Info}. */
    private static final Map<String, CipherSpec> CIPHERS = Map.of(
            "2.16.840.1.101.3.4.1.2", CipherSpec.AES_128,
            "2.16.840.1.101.3.4.1.22", CipherSpec.AES_192,
            "2.16.840.1.101.3.4.1.42", CipherSpec.AES_256,
            "1.2.840.113549.3.7", CipherSpec.TRIPLE_DES,
            "AES-128-CBC", CipherSpec.AES_128,
            "AES-192-CBC", CipherSpec.AES_192,
            "AES-256-CBC", CipherSpec.AES_256,
            "DES-EDE3-CBC", CipherSpec.TRIPLE_DES,
            "DES-CBC", CipherSpec.DES);

    private static final int SALT_BYTES = 8;
    /** More iterations would take minutes of CPU time. Typical counts range from 2,048 to a few hundred thousand. */
    private static final int ITERATIONS_MAX = 10_000_000;

    private enum CipherSpec {
        AES_128("AES", 16),
        AES_192("AES", 24),
        AES_256("AES", 32),
        TRIPLE_DES("DESede", 24),
        DES("DES", 8);

        private final String algorithm;
        private final int keyBytes;

        CipherSpec(String algorithm, int keyBytes) {
            this.algorithm = algorithm;
            this.keyBytes = keyBytes;
        }
    }

    private PrivateKeyDecryptor() {}

    /** Decrypts an encrypted PKCS#8 key. */
    static byte[] decryptKey(byte[] bytes, @Nullable String password) throws IOException {
        char[] given = given(password).toCharArray();
        List<Der> algorithm = Der.sequence(bytes, 2).get(0).parts(2);
        try {
            if (algorithm.get(0).objectId().equals(PBES2)) {
                List<Der> scheme = algorithm.get(1).parts(2);
                List<Der> cipher = scheme.get(1).parts(2);
                CipherSpec kind = cipherSpec(cipher.get(0).objectId());
                byte[] key = derive(scheme.get(0).parts(2), given, kind);
                return decrypt(
                        kind,
                        key,
                        cipher.get(1).content(),
                        Der.sequence(bytes, 2).get(1).content());
            }
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(bytes);
            SecretKey key = SecretKeyFactory.getInstance(info.getAlgName()).generateSecret(new PBEKeySpec(given));
            Cipher cipher = Cipher.getInstance(info.getAlgName());
            cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
            return cipher.doFinal(info.getEncryptedData());
        } catch (GeneralSecurityException e) {
            throw decryptionError(e);
        } catch (IllegalArgumentException e) {
            throw new IOException("the key is corrupt: " + e.getMessage(), e);
        }
    }

    /** Derives a key with PBKDF2 and the file's parameters. */
    private static byte[] derive(List<Der> function, char[] password, CipherSpec kind)
            throws IOException, GeneralSecurityException {
        String id = function.get(0).objectId();
        if (!id.equals(PBKDF2)) {
            throw unsupported(id);
        }
        List<Der> parameters = function.get(1).parts(2);
        Der last = parameters.getLast();
        String digest = last.tag() == Der.SEQUENCE ? last.parts(1).get(0).objectId() : SHA1;
        int rounds = parameters.get(1).number();
        if (!DIGESTS.containsKey(digest) || rounds < 1 || rounds > ITERATIONS_MAX) {
            throw unsupported(digest + ", " + rounds + " rounds");
        }
        return SecretKeyFactory.getInstance("PBKDF2WithHmac" + DIGESTS.get(digest))
                .generateSecret(new PBEKeySpec(password, parameters.get(0).content(), rounds, 8 * kind.keyBytes))
                .getEncoded();
    }

    /**
     * Decrypts a legacy PEM key with headers, as written by OpenSSL before 1.0 and some other tools.
     *
     * @param info the header with the cipher and its initialization vector
     */
    static byte[] decryptKey(String info, byte[] bytes, @Nullable String password) throws IOException {
        byte[] secret = given(password).getBytes(StandardCharsets.UTF_8);
        String[] parts = info.split(",", 2);
        CipherSpec kind = cipherSpec(parts[0].strip());
        try {
            byte[] first = HexFormat.of().parseHex(parts.length < 2 ? "" : parts[1].strip());
            if (first.length < SALT_BYTES) {
                throw new IOException("the key is corrupt: the DEK-Info header is truncated");
            }
            MessageDigest digest = MessageDigest.getInstance("MD5");
            ByteArrayOutputStream key = new ByteArrayOutputStream();
            byte[] block = new byte[0];
            while (key.size() < kind.keyBytes) {
                digest.update(block);
                digest.update(secret);
                digest.update(first, 0, SALT_BYTES);
                block = digest.digest();
                key.writeBytes(block);
            }
            return decrypt(kind, Arrays.copyOf(key.toByteArray(), kind.keyBytes), first, bytes);
        } catch (GeneralSecurityException e) {
            throw decryptionError(e);
        } catch (IllegalArgumentException e) {
            throw new IOException("the key is corrupt: the DEK-Info header is not hexadecimal", e);
        }
    }

    private static byte[] decrypt(CipherSpec kind, byte[] key, byte[] first, byte[] bytes)
            throws IOException, GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(kind.algorithm + "/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, kind.algorithm), new IvParameterSpec(first));
        byte[] plain = cipher.doFinal(bytes);
        if (plain.length == 0 || plain[0] != Der.SEQUENCE) {
            throw new BadPaddingException("the padding is valid, but the content is not a key");
        }
        return plain;
    }

    private static String given(@Nullable String password) throws IOException {
        if (password == null) {
            throw new IOException("the key is encrypted, but no password was provided");
        }
        return password;
    }

    private static CipherSpec cipherSpec(String cipher) throws IOException {
        CipherSpec kind = CIPHERS.get(cipher);
        if (kind == null) {
            throw unsupported(cipher);
        }
        return kind;
    }

    private static IOException decryptionError(GeneralSecurityException e) {
        return e instanceof BadPaddingException || e instanceof InvalidKeyException
                ? new IOException("wrong password for the key", e)
                : unsupported(String.valueOf(e.getMessage()));
    }

    private static IOException unsupported(String way) {
        return new IOException("the key uses an encryption scheme that the JVM does not support (" + way
                + "); convert it with 'openssl pkcs8 -topk8 -v2 aes256'");
    }
}
