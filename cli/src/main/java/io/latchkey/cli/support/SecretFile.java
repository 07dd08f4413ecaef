package io.latchkey.cli.support;

import io.latchkey.protocol.AccessToken;
import io.latchkey.server.common.TextFile;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a file that contains a single secret. Error messages never include the secret. */
public final class SecretFile {
    /** A longer secret would not fit in a request header. */
    private static final int CHARS_MAX = 4_096;

    private SecretFile() {}

    /** Reads a token, trimming whitespace. */
    static String token(Path file) {
        if (AccessToken.parse(file.toString().strip()) != null) {
            throw new CliException(
                    ExitCode.USAGE, "the token file must be a path, but is an access token; use $LATCHKEY_TOKEN");
        }
        String what = "the token";
        String token = oneLine(file, what, text(file, what).strip());
        if (!token.matches("[!-~]+")) {
            throw new CliException(file + " must contain only " + what + ", on one line");
        }
        return token;
    }

    /**
     * Reads a secret, stripping a trailing line feed.
     *
     * @param what a description such as "the token"
     */
    public static String read(Path file, String what) {
        return oneLine(file, what, text(file, what).replaceFirst("\\R\\z", ""));
    }

    private static String text(Path file, String what) {
        try (InputStream in = Files.newInputStream(file)) {
            return TextFile.decode(in.readNBytes(8 * CHARS_MAX));
        } catch (IOException e) {
            throw new CliException("cannot read " + what + " from " + file + ": " + IoErrorMessages.describe(e));
        }
    }

    private static String oneLine(Path file, String what, String secret) {
        if (secret.length() > CHARS_MAX) {
            throw new CliException(file + " is too long; it must contain only " + what);
        }
        if (secret.isBlank()) {
            throw new CliException(file + " is empty; it must contain only " + what + ", on one line");
        }
        if (secret.lines().count() > 1) {
            throw new CliException(file + " must contain only " + what + ", on one line");
        }
        return secret;
    }
}
