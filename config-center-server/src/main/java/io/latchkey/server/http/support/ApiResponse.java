package io.latchkey.server.http.support;

import io.latchkey.protocol.StrictText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An API response.
 *
 * @param body null for none; JSON unless the headers set another Content-Type. It is encoded where the response is
 *     built, because encoding may be slow
 * @param start precedes a body that other responses share; otherwise null
 */
public record ApiResponse(
        int status,
        Map<String, String> headers,
        @Nullable Buffer body,
        @Nullable Buffer start) {
    /** Both representations of a key share one URL and ETag, so caches must distinguish them by the Accept header. */
    private static final String VARY = "Vary";

    private static final String EMPTY_END = "[]}";

    public ApiResponse(int status, Map<String, String> headers, @Nullable Buffer body) {
        this(status, headers, body, null);
    }

    /** Encodes the list with which many responses end; see {@link #endingWith}. */
    public static Buffer ending(List<?> list) {
        return JsonEncoder.encode(list).appendString("}");
    }

    /** Returns a message whose last field, an empty list, is replaced with a shared {@link #ending}. */
    public static ApiResponse endingWith(Object message, Buffer ending) {
        Buffer json = JsonEncoder.encode(message);
        int end = json.length() - EMPTY_END.length();
        if (!json.getString(end, json.length()).equals(EMPTY_END)) {
            throw new IllegalArgumentException("the message must end with an empty list");
        }
        return new ApiResponse(200, Map.of(), ending, json.slice(0, end));
    }

    public ApiResponse(int status, Map<String, String> headers, JsonObject json) {
        this(status, headers, JsonEncoder.encode(json));
    }

    public ApiResponse(int status, Map<String, String> headers, Record message) {
        this(status, headers, JsonEncoder.encode(message));
    }

    public static ApiResponse ok(Record message) {
        return new ApiResponse(200, Map.of(), message);
    }

    /** Returns a key as JSON. */
    public static ApiResponse entry(String tag, Record message) {
        return new ApiResponse(200, Map.of("ETag", tag, VARY, "Accept"), message);
    }

    /** For the adapters, whose protocols belong to other products. */
    public static ApiResponse ok(JsonObject json) {
        return new ApiResponse(200, Map.of(), json);
    }

    public static ApiResponse noContent() {
        return new ApiResponse(204, Map.of(), (Buffer) null);
    }

    /** Returns a key's raw value. */
    public static ApiResponse value(String tag, byte[] value) {
        String type = StrictText.utf8(value) == null ? "application/octet-stream" : "text/plain; charset=utf-8";
        return new ApiResponse(200, Map.of("ETag", tag, VARY, "Accept", "Content-Type", type), Buffer.buffer(value));
    }

    public static ApiResponse notModified(String tag) {
        return new ApiResponse(304, Map.of("ETag", tag, VARY, "Accept"), (Buffer) null);
    }
}
