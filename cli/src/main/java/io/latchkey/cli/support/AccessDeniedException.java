package io.latchkey.cli.support;

import io.latchkey.server.http.support.AdminKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown when the server denies the caller access. */
public class AccessDeniedException extends CliException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Longer than any server-generated key. */
    private static final int KEY_BYTES_MAX = 256;

    private final @Nullable URI node;
    private final String keyFile;

    public AccessDeniedException(String message) {
        this(message, null, "");
    }

    /**
     * @param node the server that denied access
     * @param keyFile the admin key file that would grant access, as reported by the server, or empty
     */
    AccessDeniedException(String message, @Nullable URI node, String keyFile) {
        super(ExitCode.FAILED, message);
        this.node = node;
        this.keyFile = keyFile;
    }

    /** Returns the server that could not authenticate the caller, or null if the caller only lacks a permission. */
    final @Nullable URI unauthenticatedBy() {
        return node;
    }

    /**
     * Returns the server's generated admin key, or null if this user cannot read it or the server is remote. The
     * process on that port could be malicious and name any file to obtain its contents, so only a generated key of a
     * local server is returned.
     */
    final @Nullable String localAdminKey() {
        if (keyFile.isEmpty() || node == null || !isLocal(node)) {
            return null;
        }
        try (InputStream in = Files.newInputStream(Path.of(keyFile))) {
            String text = new String(in.readNBytes(KEY_BYTES_MAX), StandardCharsets.UTF_8).strip();
            return AdminKey.isGenerated(text) ? text : null;
        } catch (IOException | InvalidPathException e) {
            return null; // The server's message explains what to do.
        }
    }

    private static boolean isLocal(URI node) {
        try {
            return InetAddress.getByName(node.getHost()).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
