package io.latchkey.client.internal.session;

import io.latchkey.protocol.AccessToken;
import io.latchkey.protocol.StrictText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A file or supplier that provides the current access token. Clients with the same options share it. Thread-safe. */
public final class TokenSource implements Supplier<String> {
    private static final int FILE_BYTES_MAX = 4_096;
    private static final Pattern PADDING = Pattern.compile("^[\\s\\h\\uFEFF]+|[\\s\\h]+$");

    private final String name;
    private final Supplier<? extends @Nullable String> text;
    private volatile @Nullable AccessToken fallback;

    private TokenSource(String name, Supplier<? extends @Nullable String> text) {
        this.name = name;
        this.text = text;
    }

    /** @throws IllegalArgumentException if the file does not contain a token now */
    public static TokenSource ofFile(Path file) {
        if (AccessToken.parse(file.toString().strip()) != null) {
            throw new IllegalArgumentException("the token file must be a path, but is an access token");
        }
        TokenSource source = new TokenSource("token file " + file, () -> textOf(file));
        source.fallback = source.read();
        return source;
    }

    /** Wraps a supplier without calling it, unless it already is a source. */
    public static TokenSource of(Supplier<? extends @Nullable String> supplier) {
        return supplier instanceof TokenSource source
                ? source
                : new TokenSource("the token supplier", () -> textOf(supplier));
    }

    /** Opens the path each time, so that every way of replacing the file is noticed, whatever its timestamp. */
    private static String textOf(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = StrictText.unicode(in.readNBytes(FILE_BYTES_MAX));
            if (text == null) {
                throw new IOException("it is not text; save it as UTF-8");
            }
            return text;
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("token file " + file + " does not exist", e);
        } catch (IOException e) {
            String reason = e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
            throw new IllegalArgumentException("cannot read token file " + file + ": " + reason, e);
        }
    }

    private static @Nullable String textOf(Supplier<? extends @Nullable String> supplier) {
        try {
            return supplier.get();
        } catch (RuntimeException e) {
            // The message may quote the response of a secret store.
            throw new IllegalArgumentException(
                    "the token supplier threw " + e.getClass().getName(), e);
        }
    }

    /**
     * Returns the current token. May block.
     *
     * @throws IllegalArgumentException if there is none; the message contains no secret
     */
    AccessToken read() {
        String read = text.get();
        String stripped = read == null ? "" : PADDING.matcher(read).replaceAll("");
        AccessToken token = AccessToken.parse(stripped);
        if (token == null) {
            throw new IllegalArgumentException(name
                    + " must provide one complete access token (lk_...), as printed by 'latchkey tokens create', but"
                    + (stripped.isEmpty() ? " is empty" : " provides " + stripped.length() + " other characters"));
        }
        return token;
    }

    @Override
    public String get() {
        return read().text();
    }

    /** Returns the token for a client that starts while the source is unusable, or null if there is none. */
    @Nullable
    AccessToken fallback() {
        return fallback;
    }

    void onAccepted(AccessToken token) {
        fallback = token;
    }

    @Override
    public String toString() {
        return name;
    }
}
