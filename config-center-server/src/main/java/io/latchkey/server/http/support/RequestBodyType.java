package io.latchkey.server.http.support;

import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What an operation accepts as the body of a request. This is checked by the headers, before the body is read, so the
 * answer is the same for a body of any size.
 */
public enum RequestBodyType {
    /** No body. If there is one all the same, it is ignored. */
    NONE(false),
    JSON(false),
    /** JSON with the values of several keys. */
    VALUES(true),
    /**
     * As web pages send it, with the value of a key, or nothing if all is in the address; only clients of other
     * configuration centers do that.
     */
    FORM(true),
    /** The value of a key, byte for byte. */
    VALUE(false);

    static final String JSON_TYPE = "application/json";

    private static final String FORM_TYPE = "application/x-www-form-urlencoded";

    private final boolean isLong;

    RequestBodyType(boolean isLong) {
        this.isLong = isLong;
    }

    /** @throws ProblemException if this kind of body is not accepted, or was surely sent by mistake */
    public void check(HttpServerRequest request) {
        String type = request.getHeader("Content-Type");
        String lower = type == null ? "" : type.toLowerCase(Locale.ROOT).trim();
        if ((this == JSON || this == VALUES) && !lower.startsWith(JSON_TYPE)) {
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

    /** Bytes of the longest body. */
    public int bytesMax(HttpLimits limits) {
        return isLong ? limits.releaseBytesMax() : limits.valueBytesMax();
    }
}
