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
        return decode(bytes, 0, StandardCharsets.UTF_8);
    }

    /** Decodes the bytes from an offset to the end, or returns null if they are malformed. */
    public static @Nullable String decode(byte[] bytes, int from, Charset charset) {
        try {
            return charset.newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, bytes.length - from))
                    .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
