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

/** Encodes JSON responses, and charges them to the {@link ExpansionBudget}. */
public final class JsonEncoder {
    /** A longer response is measured, so that its buffer is allocated once. For shorter ones, growing is cheaper. */
    private static final int UNMEASURED_BYTES_MAX = 64 << 10;

    private static final JsonFactory JSON = new JsonFactory();

    private JsonEncoder() {}

    public static Buffer encode(Object json) {
        BufferStream output = new BufferStream(json);
        try {
            // Not closed after a failed charge, because closing would write again.
            JsonGenerator generator = JSON.createGenerator(output);
            write(json, generator);
            generator.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encode the response", e);
        }
        return output.buffer;
    }

    static @Nullable Object unwrap(@Nullable Object json) {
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

    /** Writes directly into the buffer, because Vert.x's encoder holds three copies of its output. */
    private static final class BufferStream extends OutputStream {
        private final Object json;
        private Buffer buffer = Buffer.buffer(0);
        private boolean measured;

        BufferStream(Object json) {
            this.json = json;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (!measured && buffer.length() + length > UNMEASURED_BYTES_MAX) {
                measured = true;
                long total = JsonSize.of(json).length();
                ExpansionBudget.charge(total - buffer.length());
                buffer = Buffer.buffer(Math.toIntExact(total)).appendBuffer(buffer);
            } else if (!measured) {
                ExpansionBudget.charge(length);
            }
            buffer.appendBytes(bytes, offset, length);
        }
    }
}
