package io.latchkey.server.http.support;

import io.latchkey.server.api.MessageType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The memory that a JSON value needs before and after it is encoded. One pass finds both, because it uses reflection. */
public final class JsonSize {
    private static final int SCALAR_LENGTH_MAX = 24;
    private static final int COLLECTION_BYTES = 150;
    private static final int MEMBER_BYTES = 72;

    private long length;
    private long heapBytes;

    private JsonSize() {}

    public static JsonSize of(@Nullable Object json) {
        JsonSize size = new JsonSize();
        size.add(json);
        return size;
    }

    /** Returns an upper bound for the encoded length. */
    public long length() {
        return length;
    }

    /** Estimates the heap that the values use before they are encoded. The names are usually constants. */
    long heapBytes() {
        return heapBytes;
    }

    private void add(@Nullable Object json) {
        switch (JsonEncoder.unwrap(json)) {
            case String text -> heapBytes += addText(text);
            case Record message -> {
                addCollection();
                MessageType.visit(message, (name, value) -> {
                    length += name.length() + 3;
                    addMember(value);
                });
            }
            case Map<?, ?> members -> {
                addCollection();
                members.forEach((name, value) -> {
                    addText(String.valueOf(name));
                    length++;
                    addMember(value);
                });
            }
            case List<?> elements -> {
                addCollection();
                elements.forEach(this::addMember);
            }
            case null, default -> length += SCALAR_LENGTH_MAX;
        }
    }

    private void addCollection() {
        length += 2;
        heapBytes += COLLECTION_BYTES;
    }

    private void addMember(@Nullable Object value) {
        length++;
        heapBytes += MEMBER_BYTES;
        add(value);
    }

    /** Returns the size of the characters on the heap. */
    private long addText(String text) {
        long escaped = 2;
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            escaped += escapedLength(c);
            bits |= c;
        }
        length += escaped;
        return bits > 0xff ? 2L * text.length() : text.length();
    }

    private static int escapedLength(char c) {
        if (c == '"' || c == '\\' || c == '\n' || c == '\r' || c == '\t') {
            return 2;
        }
        return c < ' ' || Character.isSurrogate(c) ? 6 : c < 0x80 ? 1 : 3;
    }
}
