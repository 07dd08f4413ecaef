package io.latchkey.server.http.support;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.latchkey.server.api.MessageType;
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
    private static final int SCALAR_LENGTH_MAX = 24;
    private static final int COLLECTION_BYTES = 150;
    private static final int MEMBER_BYTES = 72;
    private static final JsonFactory JSON = new JsonFactory();

    private JsonEncoder() {}

    public static Buffer encode(Object json) {
        long length = length(json);
        ExpansionBudget.charge(length);
        // Writes directly into the buffer, because Vert.x's encoder holds three copies of its output.
        Buffer buffer = Buffer.buffer(Math.toIntExact(length));
        try (JsonGenerator generator = JSON.createGenerator(new BufferStream(buffer))) {
            write(json, generator);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encode the response", e);
        }
        return buffer;
    }

    private static @Nullable Object unwrap(@Nullable Object json) {
        return switch (json) {
            case Enum<?> constant -> constant.toString();
            case JsonObject object -> object.getMap();
            case JsonArray array -> array.getList();
            case null, default -> json;
        };
    }

    private static void write(@Nullable Object json, JsonGenerator generator) throws IOException {
        Object value = unwrap(json);
        switch (value) {
            case Record message -> {
                generator.writeStartObject();
                MessageType.visit(message, (name, member) -> {
                    generator.writeFieldName(name);
                    write(member, generator);
                    return 0;
                });
                generator.writeEndObject();
            }
            case Map<?, ?> members -> {
                generator.writeStartObject();
                for (Map.Entry<?, ?> member : members.entrySet()) {
                    generator.writeFieldName(String.valueOf(member.getKey()));
                    write(member.getValue(), generator);
                }
                generator.writeEndObject();
            }
            case List<?> elements -> {
                generator.writeStartArray();
                for (Object element : elements) {
                    write(element, generator);
                }
                generator.writeEndArray();
            }
            case String text -> generator.writeString(text);
            case Integer number -> generator.writeNumber(number);
            case Long number -> generator.writeNumber(number);
            case Boolean flag -> generator.writeBoolean(flag);
            case null -> generator.writeNull();
            default -> generator.writeRawValue(Json.encode(value));
        }
    }

    /** Returns an upper bound for the encoded length. A control character takes six bytes. */
    public static long length(@Nullable Object json) {
        long length = 2;
        switch (unwrap(json)) {
            case Record message ->
                length += MessageType.visit(message, (name, value) -> name.length() + length(value) + 4);
            case Map<?, ?> members -> {
                for (Map.Entry<?, ?> member : members.entrySet()) {
                    length += length(member.getKey()) + length(member.getValue()) + 2;
                }
            }
            case List<?> elements -> {
                for (Object element : elements) {
                    length += length(element) + 1;
                }
            }
            case String text -> {
                for (int i = 0; i < text.length(); i++) {
                    length += escapedLength(text.charAt(i));
                }
            }
            case null, default -> length = SCALAR_LENGTH_MAX;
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
        return switch (unwrap(json)) {
            case Record message ->
                COLLECTION_BYTES + MessageType.visit(message, (name, value) -> MEMBER_BYTES + heapBytes(value));
            case Map<?, ?> members -> collectionBytes(members.values());
            case List<?> elements -> collectionBytes(elements);
            case String text -> ExpansionBudget.bytes(text);
            case null, default -> 0;
        };
    }

    private static long collectionBytes(Iterable<?> children) {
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
