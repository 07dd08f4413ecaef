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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The server lets the caller do something no more, or not yet. */
public class AccessDeniedException extends CliException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Longer than a key that a node makes. */
    private static final int KEY_BYTES_MAX = 256;

    private final @Nullable URI node;
    private final String keyFile;

    public AccessDeniedException(String message) {
        this(message, null, "");
    }

    /**
     * @param node    that refuses the caller
     * @param keyFile where the admin key is that would be enough, as the node says; empty if it does not say
     */
    AccessDeniedException(String message, @Nullable URI node, String keyFile) {
        super(ExitCode.FAILED, message);
        this.node = node;
        this.keyFile = keyFile;
    }

    /**
     * The admin key that a node has made for itself. Null if this user can't read it, or if the node is on
     * another machine. The program at that port may be somebody else's, and name any file to get its text. So only a
     * key that a node has made is returned, and only for a node on this machine.
     */
    final @Nullable String keyOfTheNode() {
        if (keyFile.isEmpty() || node == null || !isHere(node)) {
            return null;
        }
        try (InputStream in = Files.newInputStream(Path.of(keyFile))) {
            String text = new String(in.readNBytes(KEY_BYTES_MAX), StandardCharsets.UTF_8).strip();
            return AdminKey.isOwn(text) ? text : null;
        } catch (IOException | InvalidPathException e) {
            return null; // the message of the node says what to do
        }
    }

    private static boolean isHere(URI node) {
        try {
            return InetAddress.getByName(node.getHost()).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** A server has users, and the command has not signed in. */
    public static final class SignInRequired extends AccessDeniedException {
        @Serial
        private static final long serialVersionUID = 1L;

        /** How current and earlier servers start the response to a request without credentials. */
        private static final Pattern NO_CREDENTIALS = Pattern.compile("authentication required|sign in first");

        private final URI node;
        private final String detail;

        /** Adds advice to what the server says. */
        SignInRequired(URI node, String detail, String keyFile) {
            super(
                    (NO_CREDENTIALS.matcher(detail).lookingAt() ? "authentication required" : detail)
                            + "; run 'latchkey login --api " + node + "', or pass --token-file FILE or --user NAME",
                    node,
                    keyFile);
            this.node = node;
            this.detail = detail;
        }

        /** The node that refuses the caller. */
        URI node() {
            return node;
        }

        /** The message, without the advice. */
        public String detail() {
            return detail;
        }
    }
}
