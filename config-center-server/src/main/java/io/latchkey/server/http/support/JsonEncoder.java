package io.latchkey.server.http.support;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.latchkey.server.common.ExpansionBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Measures and encodes JSON responses, and charges them to the {@link ExpansionBudget}. */
public final class JsonEncoder {
    /** Vert.x's encoder holds three copies of its output, so longer JSON is written directly into its buffer. */
    private static final int SHORT_BYTES = 64 << 10;

    private static final int SCALAR_LENGTH_MAX = 24;
    private static final int COLLECTION_BYTES = 150;
    private static final int MEMBER_BYTES = 72;
    private static final JsonFactory JSON = new JsonFactory();

    private JsonEncoder() {}

    public static Buffer encode(Object json) {
        long length = length(json);
        ExpansionBudget.charge(length);
        if (length <= SHORT_BYTES) {
            return Json.encodeToBuffer(json);
        }
        Buffer buffer = Buffer.buffer(Math.toIntExact(length));
        try (JsonGenerator generator = JSON.createGenerator(new BufferStream(buffer))) {
            write(json, generator);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encode the response", e);
        }
        return buffer;
    }

    private static @Nullable Object unwrap(@Nullable Object json) {
        return json instanceof JsonObject object
                ? object.getMap()
                : json instanceof JsonArray array ? array.getList() : json;
    }

    private static void write(@Nullable Object json, JsonGenerator generator) throws IOException {
        Object value = unwrap(json);
        if (value instanceof Map<?, ?> members) {
            generator.writeStartObject();
            for (Map.Entry<?, ?> member : members.entrySet()) {
                generator.writeFieldName(String.valueOf(member.getKey()));
                write(member.getValue(), generator);
            }
            generator.writeEndObject();
        } else if (value instanceof List<?> elements) {
            generator.writeStartArray();
            for (Object element : elements) {
                write(element, generator);
            }
            generator.writeEndArray();
        } else if (value instanceof String text) {
            generator.writeString(text);
        } else if (value instanceof Integer || value instanceof Long) {
            generator.writeNumber(((Number) value).longValue());
        } else {
            generator.writeRawValue(Json.encode(value));
        }
    }

    /** Returns an upper bound for the encoded length. A control character takes six bytes. */
    public static long length(@Nullable Object json) {
        Object value = unwrap(json);
        long length = 2;
        if (value instanceof Map<?, ?> members) {
            for (Map.Entry<?, ?> member : members.entrySet()) {
                length += length(member.getKey()) + length(member.getValue()) + 2;
            }
        } else if (value instanceof List<?> elements) {
            for (Object element : elements) {
                length += length(element) + 1;
            }
        } else if (value instanceof String text) {
            for (int i = 0; i < text.length(); i++) {
                length += escapedLength(text.charAt(i));
            }
        } else {
            return SCALAR_LENGTH_MAX;
        }
        return length;
    }

    private static int escapedLength(char c) {
        if (c == '"' || c == '\\' || c == '\n' || c == '\r' || c == '\t') {
            return 2;
        }
        return c < ' ' || Character.isSurrogate(c) ? 6 : c < 0x80 ? 1 : 3;
    }

    /** Estimates the heap that the values use before they are encoded. The names are usually constants. */
    static long heapBytes(@Nullable Object json) {
        Object value = unwrap(json);
        Iterable<?> children =
                value instanceof Map<?, ?> members ? members.values() : value instanceof List<?> list ? list : null;
        if (children == null) {
            return value instanceof String text ? ExpansionBudget.bytes(text) : 0;
        }
        long bytes = COLLECTION_BYTES;
        for (Object child : children) {
            bytes += MEMBER_BYTES + heapBytes(child);
        }
        return bytes;
    }

    private static final class BufferStream extends OutputStream {
        private final Buffer buffer;

        BufferStream(Buffer buffer) {
            this.buffer = buffer;
        }

        @Override
        public void write(int b) {
            buffer.appendByte((byte) b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            buffer.appendBytes(bytes, offset, length);
        }
    }
}
