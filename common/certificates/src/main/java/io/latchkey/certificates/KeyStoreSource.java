package io.latchkey.certificates;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The location of certificates, in any format that {@link CertificateFile} reads.
 *
 * @param keyFile a separate file with the private key, or null
 * @param password the password of the keystore or key, or null
 */
public record KeyStoreSource(
        Path file, @Nullable Path keyFile, @Nullable String password) {
    private static final int BYTES_MAX = 1 << 20;

    /** Creates a source of one file without a password. */
    public KeyStoreSource(Path file) {
        this(file, null, null);
    }

    /**
     * Reads the files, with one character per byte. Changes are detected by comparing contents, because mounted secrets
     * can change without a new timestamp. Blocking.
     *
     * @throws IOException if a file is unreadable
     */
    public Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new HashMap<>();
        contents.put(file, read(file));
        if (keyFile != null) {
            contents.put(keyFile, read(keyFile));
        }
        return contents;
    }

    private static String read(Path path) throws IOException {
        try {
            if (Files.size(path) > BYTES_MAX) {
                throw new IOException("the file is too large for a certificate file");
            }
            return new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            throw new IOException("cannot read " + path + ": file not found", e);
        } catch (AccessDeniedException e) {
            throw new IOException("cannot read " + path + ": permission denied", e);
        } catch (IOException e) {
            throw new IOException("cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    private static CertificateFile in(Map<Path, String> contents, Path path) {
        return new CertificateFile(
                path.toString(), contents.getOrDefault(path, "").getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Returns the certificate with its key.
     *
     * @throws IOException if there is none or the password is wrong
     */
    public KeyStore identity(Map<Path, String> contents) throws IOException {
        return in(contents, file).identity(keyFile == null ? null : in(contents, keyFile), password);
    }

    /**
     * Returns only the certificates.
     *
     * @throws IOException if there are none or the password is wrong
     */
    public KeyStore trustStore(Map<Path, String> contents) throws IOException {
        return in(contents, file).trustStore(password);
    }

    char[] secret() {
        return password == null ? new char[0] : password.toCharArray();
    }

    /** Returns a description that omits the password. */
    @Override
    public String toString() {
        return file + (keyFile == null ? "" : " with " + keyFile);
    }
}
