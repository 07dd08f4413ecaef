package io.latchkey.server.common;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Turns a user's file of any format into text. A file is UTF-8 unless its byte-order mark declares UTF-16,
 * and the mark is not part of the text. Nothing is guessed, because a wrong guess would corrupt values.
 */
public final class TextFile {
    private static final char REPLACEMENT = '\uFFFD';

    private TextFile() {}

    /** Reads and {@linkplain #decode decodes} a file. */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /** @throws NotTextException if the content is malformed or contains NUL */
    public static String decode(byte[] content) throws NotTextException {
        String text;
        try (Reader reader = reader(content)) {
            text = reader.readAllAsString();
        } catch (IOException e) {
            throw malformed(decodeReplacing(content));
        }
        requireNoNul(text);
        return text;
    }

    /** Decodes a file of which only some parts must be text, with U+FFFD for malformed bytes. */
    public static String decodeReplacing(byte[] content) {
        String text = new String(content, charset(content));
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Checks a part of the result of {@link #decodeReplacing}. */
    public static void requireText(String part) throws NotTextException {
        if (part.indexOf(REPLACEMENT) >= 0) {
            throw malformed(part);
        }
        requireNoNul(part);
    }

    /** Returns the encoding that the content declares. */
    public static Charset charset(byte[] content) {
        try (UnicodeReader reader = reader(content)) {
            int unused = reader.read(new char[0]); // Reads the mark, but decodes nothing.
            return Charset.forName(reader.getEncoding());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** UTF-16 without a mark is often valid UTF-8, with NUL between its letters. */
    private static void requireNoNul(String text) throws NotTextException {
        if (text.indexOf('\0') >= 0) {
            throw new NotTextException(
                    text,
                    '\0',
                    "the text contains NUL, so it is binary data or UTF-16 without a byte-order mark; save it as UTF-8");
        }
    }

    private static NotTextException malformed(String text) {
        return new NotTextException(
                text, REPLACEMENT, "the text is not valid UTF-8; convert it from its encoding and save it as UTF-8");
    }

    private static UnicodeReader reader(byte[] content) {
        return new UnicodeReader(new ByteArrayInputStream(content));
    }
}
