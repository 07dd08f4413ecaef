package io.latchkey.compat.nacos;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The single Protocol Buffers message that Nacos clients send and receive:
 *
 * <pre>{@code
 * Payload  { Metadata metadata = 2; google.protobuf.Any body = 3; }
 * Metadata { string type = 3; map<string, string> headers = 7; }
 * }</pre>
 *
 * @param type the type of the body, such as {@code ConfigQueryRequest}
 */
record GrpcPayload(String type, Map<String, String> headers, JsonObject body) {
    private static final int METADATA = 2;
    private static final int BODY = 3;
    private static final int TYPE = 3;
    private static final int HEADERS = 7;
    private static final int HEADER_NAME = 1;
    private static final int HEADER_VALUE = 2;
    private static final int ANY_VALUE = 2;

    /** Limits the headers, of which clients send about ten. */
    private static final int REPEATS_MAX = 100;

    /** A connection listens to at most 10,000 configurations, and each takes 10 to 12 tokens. */
    private static final int JSON_TOKENS_MAX = 150_000;

    private static final JsonFactory JSON = new JsonFactory();

    /** Thrown if the bytes are not a valid message. */
    static final class MalformedPayloadException extends Exception {
        private static final long serialVersionUID = 1;

        MalformedPayloadException(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }

    GrpcPayload {
        headers = Map.copyOf(headers);
    }

    static GrpcPayload of(String type, JsonObject body) {
        return new GrpcPayload(type, Map.of(), body);
    }

    /** Runs before authentication and before the message is charged, so its memory must not exceed a few copies. */
    static GrpcPayload read(Buffer bytes) throws MalformedPayloadException {
        try {
            ByteString payload = UnsafeByteOperations.unsafeWrap(bytes.getBytes());
            ByteString metadata = last(payload, METADATA);
            Map<String, String> headers = new HashMap<>();
            for (ByteString header : all(metadata, HEADERS)) {
                headers.put(
                        last(header, HEADER_NAME).toStringUtf8(),
                        last(header, HEADER_VALUE).toStringUtf8());
            }
            return new GrpcPayload(
                    last(metadata, TYPE).toStringUtf8(),
                    headers,
                    json(last(last(payload, BODY), ANY_VALUE).toByteArray()));
        } catch (IOException | DecodeException e) {
            throw new MalformedPayloadException(e);
        }
    }

    private static ByteString last(ByteString message, int field) throws IOException {
        List<ByteString> all = all(message, field);
        return all.isEmpty() ? ByteString.EMPTY : all.getLast();
    }

    /** Returns the values of a length-delimited field, and skips other fields without allocating. */
    private static List<ByteString> all(ByteString message, int field) throws IOException {
        List<ByteString> values = new ArrayList<>();
        CodedInputStream in = message.newCodedInput();
        in.enableAliasing(true);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == field
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                values.add(in.readBytes());
            } else if (!in.skipField(tag)) {
                throw new IOException("a group ends without having started");
            }
            if (values.size() > REPEATS_MAX) {
                throw new IOException("field " + field + " must not occur more than " + REPEATS_MAX + " times");
            }
        }
        return values;
    }

    private static JsonObject json(byte[] text) throws IOException {
        if (text.length > JSON_TOKENS_MAX) {
            try (JsonParser tokens = JSON.createParser(text)) {
                for (int count = 1; tokens.nextToken() != null; count++) {
                    if (count > JSON_TOKENS_MAX) {
                        throw new IOException(
                                "the body must not contain more than " + JSON_TOKENS_MAX + " JSON tokens");
                    }
                }
            }
        }
        return text.length == 0 ? new JsonObject() : new JsonObject(Buffer.buffer(text));
    }

    /**
     * A field of a body; empty if it is missing or null.
     *
     * @throws ProblemException if the field is not a string
     */
    static String text(JsonObject body, String field) {
        Object value = body.getValue(field);
        if (value != null && !(value instanceof String)) {
            throw ProblemException.badRequest("\"" + field + "\" must be a string");
        }
        return value == null ? "" : (String) value;
    }

    Buffer write() {
        UnknownFieldSet.Builder metadata = field(TYPE, ByteString.copyFromUtf8(type));
        headers.forEach((name, value) -> metadata.mergeField(
                HEADERS,
                bytes(field(HEADER_NAME, ByteString.copyFromUtf8(name))
                        .addField(HEADER_VALUE, bytes(ByteString.copyFromUtf8(value)))
                        .build()
                        .toByteString())));
        ByteString json = ByteString.copyFrom(body.toBuffer().getBytes());
        return Buffer.buffer(field(METADATA, metadata.build().toByteString())
                .addField(BODY, bytes(field(ANY_VALUE, json).build().toByteString()))
                .build()
                .toByteArray());
    }

    private static UnknownFieldSet.Builder field(int number, ByteString value) {
        return UnknownFieldSet.newBuilder().addField(number, bytes(value));
    }

    private static Field bytes(ByteString value) {
        return Field.newBuilder().addLengthDelimited(value).build();
    }
}
