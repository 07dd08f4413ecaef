package io.latchkey.compat.apollo;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.JsonSize;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/** Renders a namespace as text, for scripts and programs without an Apollo client. */
final class TextRenderer {
    private static final String TEXT = "text/plain;charset=UTF-8";

    private static final int COPIES = 4;

    private TextRenderer() {}

    /** Renders a properties file. A document has the single property {@code content}. */
    static ApiResponse properties(Map<String, String> found) {
        // The escapes resemble those of JSON. The text is written, split and joined.
        ExpansionBudget.charge(COPIES * JsonSize.of(found).length());
        // Properties sorts its entries, unless a subclass supplies them.
        Properties properties = new Properties() {
            @Override
            public Set<Map.Entry<Object, Object>> entrySet() {
                return Collections.<Object, Object>unmodifiableMap(found).entrySet();
            }
        };
        StringWriter text = new StringWriter();
        try {
            properties.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // Skip the timestamp comment.
        String lines = text.toString().lines().skip(1).collect(Collectors.joining("\n", "", "\n"));
        return reply(TEXT, found.isEmpty() ? "" : lines);
    }

    /** Renders a document unchanged, and anything else as properties. */
    static ApiResponse raw(String name, Map<String, String> found) {
        if (!ApolloNameResolver.isFile(name)) {
            return properties(found);
        }
        String ending = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        String type = switch (ending) {
            case "json" -> "application/json;charset=UTF-8";
            case "yml", "yaml" -> "application/yaml;charset=UTF-8";
            case "xml" -> "application/xml;charset=UTF-8";
            default -> TEXT;
        };
        return reply(type, found.getOrDefault("content", ""));
    }

    private static ApiResponse reply(String type, String text) {
        return new ApiResponse(200, Map.of("Content-Type", type), Buffer.buffer(text));
    }
}
