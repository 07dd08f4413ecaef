package io.latchkey.compat.nacos;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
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

    static GrpcPayload read(Buffer bytes) throws MalformedPayloadException {
        try {
            UnknownFieldSet payload = UnknownFieldSet.parseFrom(bytes.getBytes());
            UnknownFieldSet metadata = UnknownFieldSet.parseFrom(last(payload, METADATA));
            Map<String, String> headers = new HashMap<>();
            for (ByteString each : metadata.getField(HEADERS).getLengthDelimitedList()) {
                UnknownFieldSet header = UnknownFieldSet.parseFrom(each);
                headers.put(
                        last(header, HEADER_NAME).toStringUtf8(),
                        last(header, HEADER_VALUE).toStringUtf8());
            }
            ByteString json = last(UnknownFieldSet.parseFrom(last(payload, BODY)), ANY_VALUE);
            return new GrpcPayload(
                    last(metadata, TYPE).toStringUtf8(),
                    headers,
                    json.isEmpty() ? new JsonObject() : new JsonObject(Buffer.buffer(json.toByteArray())));
        } catch (InvalidProtocolBufferException | DecodeException e) {
            throw new MalformedPayloadException(e);
        }
    }

    private static ByteString last(UnknownFieldSet message, int field) {
        List<ByteString> all = message.getField(field).getLengthDelimitedList();
        return all.isEmpty() ? ByteString.EMPTY : all.get(all.size() - 1);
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
