package io.latchkey.server;

import io.latchkey.zab.platform.FilePermissions;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;

/** Makes keys that nobody can guess, in files that only their owner can read. */
public final class KeyFileGenerator {
    private static final int RANDOM_BYTES = 32;

    private KeyFileGenerator() {}

    /**
     * Writes to a file with another name first, so that who dies here leaves no half of a key.
     *
     * @param prefix tells what kind of key it is
     */
    public static void write(Path file, String prefix) throws IOException {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        String text = prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        RetryingFileOps.delete(fresh);
        // while the file is still empty, since others may be able to read the directory
        Files.createFile(fresh, FilePermissions.of(fresh, "rw-------"));
        Files.writeString(fresh, text + "\n");
        RetryingFileOps.move(fresh, file);
    }
}
