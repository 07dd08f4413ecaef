package io.latchkey.cli.support;

import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a file that contains a single secret. Error messages never include the secret. */
public final class SecretFile {
    /** A longer secret would not fit in a request header. */
    private static final int CHARS_MAX = 4_096;

    private SecretFile() {}

    /** Reads a token, trimming whitespace. */
    static String token(Path file) {
        String what = "the token";
        String token = read(file, what).strip();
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
        String text;
        try {
            text = Files.readString(file);
        } catch (IOException e) {
            throw new CliException("cannot read " + what + " from " + file + ": " + IoErrorMessages.describe(e));
        }
        String secret = text.replaceFirst("^\uFEFF", "").replaceFirst("\\R\\z", "");
        if (secret.length() > CHARS_MAX) {
            throw new CliException(file + " is too long; it must contain only " + what);
        }
        if (secret.isBlank() || secret.lines().count() > 1) {
            throw new CliException(file + " must contain only " + what + ", on one line");
        }
        return secret;
    }
}
