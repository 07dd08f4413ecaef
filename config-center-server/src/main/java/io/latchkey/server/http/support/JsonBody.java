package io.latchkey.server.http.support;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.common.MemoryBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Measures and parses the JSON in a request. */
public final class JsonBody {
    private static final long VALUES_MAX = MemoryBudget.ofProcess().jsonValues();

    /** Fits a value of 1 MiB in Base64. */
    private static final int STRING_LENGTH_MAX = 1_400_000;

    private static final int DEPTH_MAX = 1_000;
    private static final int NUMBER_LENGTH_MAX = 1_000;
    private static final int NAME_LENGTH_MAX = 50_000;

    /** The fixed cost of a request covers what a body of this length can expand to. */
    private static final int UNMEASURED_BYTES = 512;

    /** Up to this length, Vert.x parses a body, which is faster. */
    private static final int SHORT_BYTES = 64 << 10;

    private static final int BYTE_ORDER_MARK = 0xefbbbf;
    private static final String MALFORMED = "the body must be a JSON object";

    /** Accepts comments, as Vert.x does. It has no table of names, which takes several times the size of a wide body. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(STRING_LENGTH_MAX)
                    // Jackson's exception does not identify its limit, so checkToken applies the lower ones.
                    .maxNumberLength(STRING_LENGTH_MAX)
                    .maxNameLength(STRING_LENGTH_MAX)
                    .maxNestingDepth(DEPTH_MAX + 1)
                    .build())
            .build();

    private JsonBody() {}

    /**
     * Returns the heap that the parsed values need in addition to their text, without building them.
     *
     * @throws ProblemException if the JSON has too many values or levels, or a token that is too long
     */
    public static long parsedBytes(Buffer json) {
        if (json.length() <= UNMEASURED_BYTES) {
            return 0;
        }
        long values = 0;
        try (JsonParser parser = parser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                values += token == JsonToken.START_OBJECT ? 2 : token.isScalarValue() || token.isStructStart() ? 1 : 0;
                if (values > VALUES_MAX) {
                    throw ProblemException.tooLarge("the body must not contain more than " + VALUES_MAX
                            + " JSON values, counting each object twice; split it into several requests");
                }
                checkToken(parser, token);
            }
            return values * ExpansionBudget.ENTRY_BYTES;
        } catch (StreamConstraintsException e) {
            throw tokenTooLong();
        } catch (IOException e) {
            return values * ExpansionBudget.ENTRY_BYTES; // Parsing stops at the same place, and reports the error.
        }
    }

    private static void checkToken(JsonParser parser, JsonToken token) throws IOException {
        if (parser.getParsingContext().getNestingDepth() > DEPTH_MAX) {
            throw ProblemException.badRequest("the body must not be nested more than " + DEPTH_MAX + " levels deep");
        } else if (token.isNumeric() && parser.getTextLength() > NUMBER_LENGTH_MAX) {
            throw ProblemException.badRequest(
                    "a number in the body exceeds the limit of " + NUMBER_LENGTH_MAX + " characters");
        } else if (token == JsonToken.FIELD_NAME && parser.getTextLength() > NAME_LENGTH_MAX) {
            throw ProblemException.badRequest(
                    "a field name in the body exceeds the limit of " + NAME_LENGTH_MAX + " characters");
        }
    }

    private static ProblemException tokenTooLong() {
        return ProblemException.tooLarge("a string or number in the body exceeds the limit of " + STRING_LENGTH_MAX
                + " characters; a value must not exceed " + HttpLimits.DEFAULT.valueBytesMax() + " bytes");
    }

    /** @param json must have passed {@link #parsedBytes} */
    static JsonObject parse(Buffer json) {
        try {
            if (json.length() <= SHORT_BYTES) {
                return new JsonObject(json);
            } else if (JacksonCodec.fromParser(parser(json), Object.class) instanceof JsonObject object) {
                return object;
            }
            throw ProblemException.badRequest(MALFORMED);
        } catch (DecodeException | IOException e) {
            throw e.getCause() instanceof StreamConstraintsException
                    ? tokenTooLong()
                    : ProblemException.badRequest(MALFORMED);
        }
    }

    private static JsonParser parser(Buffer json) throws IOException {
        int start = json.getUnsignedMedium(0) == BYTE_ORDER_MARK ? 3 : 0;
        // Unlike a charset, a decoder rejects malformed bytes.
        return JSON.createParser(
                new InputStreamReader(new BufferStream(json, start), StandardCharsets.UTF_8.newDecoder()));
    }

    private static final class BufferStream extends InputStream {
        private final Buffer buffer;
        private int position;

        BufferStream(Buffer buffer, int position) {
            this.buffer = buffer;
            this.position = position;
        }

        @Override
        public int read() {
            return position < buffer.length() ? buffer.getUnsignedByte(position++) : -1;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            int count = Math.min(length, buffer.length() - position);
            if (count > 0) {
                System.arraycopy(buffer.getBytes(position, position + count), 0, bytes, offset, count);
            }
            position += count;
            return count == 0 && length > 0 ? -1 : count;
        }
    }
}
