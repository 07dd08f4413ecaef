package io.latchkey.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Decodes text without the silent replacement of malformed bytes that {@link String}'s constructors perform. */
public final class StrictText {
    private StrictText() {}

    /** Returns null if the bytes are not valid UTF-8. */
    public static @Nullable String utf8(byte[] bytes) {
        return decode(bytes, StandardCharsets.UTF_8);
    }

    /**
     * Decodes a value or a file as all client libraries do: as UTF-8, or as UTF-16 if it starts with that byte order
     * mark. The JDK has no such decoder, and the Java client has no dependency that could provide one.
     *
     * @return the text without the mark, or null if the bytes are malformed
     */
    public static @Nullable String unicode(byte[] bytes) {
        int start = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        if (start == 0xfeff || start == 0xfffe) {
            return decode(bytes, StandardCharsets.UTF_16);
        }
        String text = utf8(bytes);
        return text != null && text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static @Nullable String decode(byte[] bytes, Charset charset) {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
