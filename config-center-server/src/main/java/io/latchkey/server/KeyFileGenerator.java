package io.latchkey.server;

import io.latchkey.zab.platform.FilePermissions;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;

/** Generates random keys in files that only their owner can read. */
public final class KeyFileGenerator {
    private static final int RANDOM_BYTES = 32;

    private KeyFileGenerator() {}

    /**
     * Writes a new key through a temporary file, so that a crash never leaves a partial key.
     *
     * @param prefix identifies the kind of key
     */
    public static void write(Path file, String prefix) throws IOException {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        String text = prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        RetryingFileOps.delete(fresh);
        // Restrict permissions while the file is still empty, because the directory may be world-readable.
        Files.createFile(fresh, FilePermissions.of(fresh, "rw-------"));
        Files.writeString(fresh, text + "\n");
        RetryingFileOps.move(fresh, file);
    }
}
