package io.latchkey.cli.support;

import io.latchkey.protocol.AccessToken;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a file that contains a single secret. Error messages never include the secret. */
public final class SecretFile {
    /** A longer secret would not fit in a request header. */
    private static final int CHARS_MAX = 4_096;

    private SecretFile() {}

    /** Reads a token, trimming whitespace. Accepts UTF-16, in which Windows PowerShell redirects output. */
    static String token(Path file) {
        if (AccessToken.parse(file.toString().strip()) != null) {
            throw new CliException(
                    ExitCode.USAGE, "the token file must be a path, but is an access token; use $LATCHKEY_TOKEN");
        }
        String what = "the token";
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(4 * CHARS_MAX);
        } catch (IOException e) {
            throw unreadable(file, what, e);
        }
        boolean utf16 = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
        String text = new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        String token = oneLine(file, what, text.replaceFirst("^\uFEFF", "").strip());
        if (!token.matches("[!-~]+")) {
            throw new CliException(file + " must contain only " + what + ", on one line");
        }
        return token;
    }

    /**
     * Reads a secret, stripping a byte-order mark and a trailing line feed.
     *
     * @param what a description such as "the token"
     */
    public static String read(Path file, String what) {
        try {
            return oneLine(
                    file,
                    what,
                    Files.readString(file).replaceFirst("^\uFEFF", "").replaceFirst("\\R\\z", ""));
        } catch (IOException e) {
            throw unreadable(file, what, e);
        }
    }

    private static CliException unreadable(Path file, String what, IOException cause) {
        return new CliException("cannot read " + what + " from " + file + ": " + IoErrorMessages.describe(cause));
    }

    private static String oneLine(Path file, String what, String secret) {
        if (secret.length() > CHARS_MAX) {
            throw new CliException(file + " is too long; it must contain only " + what);
        }
        if (secret.isBlank() || secret.lines().count() > 1) {
            throw new CliException(file + " must contain only " + what + ", on one line");
        }
        return secret;
    }
}
