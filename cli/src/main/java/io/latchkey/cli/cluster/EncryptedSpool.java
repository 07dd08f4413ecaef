package io.latchkey.cli.cluster;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherOutputStream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A temporary file, encrypted with a key that exists only in this process. It holds a backup until that has been
 * verified, without writing plaintext to disk and without depending on the size of a memory file system. The backup's
 * own checksum detects corruption.
 */
final class EncryptedSpool implements AutoCloseable {
    private static final int KEY_BYTES = 16;

    private final Path path = Files.createTempFile("latchkey-", ".spool");
    private final byte[] key = new byte[KEY_BYTES];

    EncryptedSpool() throws IOException {
        path.toFile().deleteOnExit(); // Also covers Ctrl-C.
    }

    Path path() {
        return path;
    }

    /** Replaces the content. Each call uses a new key, so a key stream is never reused. */
    OutputStream write() throws IOException {
        new SecureRandom().nextBytes(key);
        return new CipherOutputStream(Files.newOutputStream(path), cipher(Cipher.ENCRYPT_MODE));
    }

    InputStream read() throws IOException {
        return new CipherInputStream(new BufferedInputStream(Files.newInputStream(path)), cipher(Cipher.DECRYPT_MODE));
    }

    private Cipher cipher(int mode) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[cipher.getBlockSize()]));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not provide AES/CTR", e);
        }
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path);
    }
}
