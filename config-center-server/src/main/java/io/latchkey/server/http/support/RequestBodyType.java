package io.latchkey.server.http.support;

import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The request body that an operation accepts. It is checked from the headers before the body is read, so the response
 * does not depend on the body's size.
 */
public enum RequestBodyType {
    /** No body. Any body is ignored. */
    NONE(false),
    JSON(false),
    /** JSON with the values of several keys. */
    VALUES(true),
    /**
     * A form with a key's value, or no body if everything is in the URL. Used only by clients of other configuration
     * centers.
     */
    FORM(true),
    /** The raw bytes of a key's value. */
    VALUE(false);

    static final String JSON_TYPE = "application/json";

    private static final String FORM_TYPE = "application/x-www-form-urlencoded";

    private final boolean isLong;

    RequestBodyType(boolean isLong) {
        this.isLong = isLong;
    }

    public boolean isJson() {
        return this == JSON || this == VALUES;
    }

    /** @throws ProblemException if this kind of body is not accepted, or was surely sent by mistake */
    public void check(HttpServerRequest request) {
        String type = request.getHeader("Content-Type");
        String lower = type == null ? "" : type.toLowerCase(Locale.ROOT).trim();
        if (isJson() && !lower.startsWith(JSON_TYPE)) {
            throw ProblemException.unsupportedMediaType("the body must be JSON with Content-Type: " + JSON_TYPE);
        } else if (this == FORM && type != null && !lower.startsWith(FORM_TYPE)) {
            throw ProblemException.unsupportedMediaType("the body must be a form with Content-Type: " + FORM_TYPE);
        } else if (this == VALUE) {
            checkValue(lower, request.getHeader("Content-Encoding"));
        }
    }

    private static void checkValue(String type, @Nullable String encoding) {
        if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
            throw ProblemException.unsupportedMediaType(
                    "Content-Encoding is not supported; send the value uncompressed");
        }
        if (type.startsWith("multipart/") || type.startsWith(FORM_TYPE)) {
            throw ProblemException.unsupportedMediaType(
                    "the body must be the raw value, not a form; send it with Content-Type: text/plain or"
                            + " application/octet-stream (curl: -H 'Content-Type: text/plain' --data-binary @FILE)");
        }
        int charset = type.indexOf("charset=");
        if (charset >= 0 && !type.substring(charset).replace("\"", "").startsWith("charset=utf-8")) {
            throw ProblemException.unsupportedMediaType(
                    "text must be UTF-8; send it with Content-Type: text/plain; charset=utf-8");
        }
    }

    /** Returns the maximum body size, in bytes. */
    public int bytesMax(HttpLimits limits) {
        return isLong ? limits.releaseBytesMax() : limits.valueBytesMax();
    }
}
