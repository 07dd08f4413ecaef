package io.latchkey.server.http.support;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Reads the fields of JSON request bodies. An invalid field is rejected with a message that states the rule. */
public final class BodyFields {
    /** The modification count in responses. A change that sends it back is rejected after a concurrent update. */
    public static final String VERSION = "version";

    private static final int BYTES_MAX = 4_096;

    private BodyFields() {}

    /** Parses a small request body, rejecting unknown fields. */
    public static JsonObject of(ApiRequest request, Set<String> known) {
        if (request.bytes().length > BYTES_MAX) {
            throw ProblemException.tooLarge("request body exceeds the limit of " + BYTES_MAX + " bytes");
        }
        return request.json(known);
    }

    /** Rejects unknown fields, so that a misspelled field is not silently ignored. */
    public static void checkFields(JsonObject body, Set<String> known) {
        for (String field : body.fieldNames()) {
            if (!known.contains(field)) {
                throw ProblemException.badRequest("unknown field \"" + field + "\": supported fields are "
                        + String.join(", ", new TreeSet<>(known)));
            }
        }
    }

    /** Returns the {@link #VERSION} that the caller expects, or -1 if it is absent. */
    public static int expectedVersion(JsonObject body) {
        return body.containsKey(VERSION) ? number(body, VERSION, 0, Integer.MAX_VALUE, 0) : -1;
    }

    /** Runs a parser that reports invalid input with IllegalArgumentException. */
    public static <T> T parseOrReject(Supplier<T> parsing) {
        try {
            return parsing.get();
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    public static String text(JsonObject body, String field) {
        String text = text(body, field, "");
        if (text.isEmpty()) {
            throw ProblemException.badRequest("\"" + field + "\" is required and must not be empty");
        }
        return text;
    }

    public static String text(JsonObject body, String field, String otherwise) {
        if (body.getValue(field, otherwise) instanceof String text) {
            return text;
        }
        throw ProblemException.badRequest("\"" + field + "\" must be a string");
    }

    public static List<String> texts(JsonObject body, String field) {
        if (body.getValue(field) instanceof JsonArray array && array.stream().allMatch(String.class::isInstance)) {
            return array.stream().map(String.class::cast).toList();
        }
        throw ProblemException.badRequest("\"" + field + "\" must be an array of strings");
    }

    /** Returns a boolean field, which defaults to false. */
    public static boolean isTrue(JsonObject body, String field) {
        if (body.getValue(field, false) instanceof Boolean value) {
            return value;
        }
        throw ProblemException.badRequest("\"" + field + "\" must be true or false");
    }

    public static int number(JsonObject body, String field, int min, int max, int otherwise) {
        if (body.getValue(field, otherwise) instanceof Integer number && number >= min && number <= max) {
            return number;
        }
        throw ProblemException.badRequest("\"" + field + "\" must be a number from " + min + " to " + max);
    }
}
