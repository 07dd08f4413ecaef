package io.latchkey.server.http.support;

import io.latchkey.server.config.SyntaxValidator;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An answer of the API.
 *
 * @param body null if there is none; JSON, unless the headers have another Content-Type. It is encoded where the answer
 *             is made, since that may take long
 */
public record ApiResponse(
        int status, Map<String, String> headers, @Nullable Buffer body) {
    /** Both forms of a key have one address and one tag, so caches have to keep them apart by what was accepted. */
    private static final String VARY = "Vary";

    public ApiResponse(int status, Map<String, String> headers, JsonObject json) {
        this(status, headers, json.toBuffer());
    }

    public static ApiResponse ok(JsonObject json) {
        return new ApiResponse(200, Map.of(), json);
    }

    public static ApiResponse noContent() {
        return new ApiResponse(204, Map.of(), (Buffer) null);
    }

    /** A key's value alone. */
    public static ApiResponse value(String tag, byte[] value) {
        String type = SyntaxValidator.utf8(value) == null ? "application/octet-stream" : "text/plain; charset=utf-8";
        return new ApiResponse(200, Map.of("ETag", tag, VARY, "Accept", "Content-Type", type), Buffer.buffer(value));
    }

    /** The same key in JSON. */
    public static ApiResponse entry(String tag, JsonObject json) {
        return new ApiResponse(200, Map.of("ETag", tag, VARY, "Accept"), json);
    }

    public static ApiResponse notModified(String tag) {
        return new ApiResponse(304, Map.of("ETag", tag, VARY, "Accept"), (Buffer) null);
    }
}
