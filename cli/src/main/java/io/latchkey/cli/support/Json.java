package io.latchkey.cli.support;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.server.api.InvalidMessageException;
import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.MessageType;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON text and Jackson's trees with its streaming API. Initializing an {@link ObjectMapper}, as
 * {@link JsonNode#toString} also does, takes almost as long as starting the JVM, and most commands need no data
 * binding.
 */
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final Queue<Received> RECENT = new ArrayBlockingQueue<>(8);

    private record Received(Record message, JsonNode document) {}

    /** Initialized on first use. */
    private static final class Binding {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    private Json() {}

    /** Returns the mapper for data binding. */
    public static ObjectMapper mapper() {
        return Binding.MAPPER;
    }

    /** Returns a new, empty array. */
    public static ArrayNode array() {
        return NODES.arrayNode();
    }

    /**
     * Converts a record, node, map, collection, scalar or null to a node. A recent response is converted to the document
     * that the server sent, so that {@code -o json} includes the fields of a newer server.
     */
    public static JsonNode tree(@Nullable Object value) {
        return switch (value) {
            case null -> NODES.nullNode();
            case JsonNode node -> node;
            case Record message -> document(message);
            case Map<?, ?> members -> {
                ObjectNode object = NODES.objectNode();
                members.forEach((name, member) -> object.set(String.valueOf(name), tree(member)));
                yield object;
            }
            case Collection<?> elements -> {
                ArrayNode array = array();
                elements.forEach(element -> array.add(tree(element)));
                yield array;
            }
            case String text -> NODES.textNode(text);
            case Enum<?> constant -> NODES.textNode(constant.toString());
            case Boolean flag -> NODES.booleanNode(flag);
            case Integer number -> NODES.numberNode(number);
            case Long number -> NODES.numberNode(number);
            default -> mapper().valueToTree(value);
        };
    }

    @SuppressWarnings("ReferenceEquality") // Equal records can come from documents with different unknown fields.
    private static JsonNode document(Record message) {
        for (Received received : RECENT) {
            if (received.message() == message) {
                return received.document();
            }
        }
        return tree(MessageType.members(message));
    }

    /** Converts a server's document to its record. */
    public static <T extends Record> T bind(JsonNode document, Class<T> type) {
        try {
            T message = MessageReader.response(plain(document), type);
            while (!RECENT.offer(new Received(message, document))) {
                RECENT.poll();
            }
            return message;
        } catch (InvalidMessageException e) {
            throw new CliException("unexpected response: " + e.getMessage()
                    + "; check that the address is a Latchkey server, and that it is not older than this command");
        }
    }

    /** Converts a node to maps, lists and scalars. */
    public static @Nullable Object plain(JsonNode node) {
        if (node.isObject()) {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> member : node.properties()) {
                members.put(member.getKey(), plain(member.getValue()));
            }
            return members;
        } else if (node.isArray()) {
            List<@Nullable Object> elements = new ArrayList<>(node.size());
            for (JsonNode element : node) {
                elements.add(plain(element));
            }
            return elements;
        } else if (node.isNumber()) {
            return node.numberValue();
        }
        return node.isBoolean() ? (Object) node.booleanValue() : node.textValue();
    }

    /** Returns the first value in the text, or a missing node if it is blank, like {@link ObjectMapper#readTree}. */
    public static JsonNode parse(String text) throws JsonProcessingException {
        try (JsonParser parser = FACTORY.createParser(text)) {
            return parser.nextToken() == null ? NODES.missingNode() : read(parser);
        } catch (JsonProcessingException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The parser limits the nesting depth, and thus the recursion. */
    private static JsonNode read(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> readArray(parser);
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT -> readInteger(parser);
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    private static JsonNode readObject(JsonParser parser) throws IOException {
        ObjectNode object = NODES.objectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            object.set(name, read(parser));
        }
        return object;
    }

    private static JsonNode readArray(JsonParser parser) throws IOException {
        ArrayNode array = array();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(read(parser));
        }
        return array;
    }

    private static JsonNode readInteger(JsonParser parser) throws IOException {
        return switch (parser.getNumberType()) {
            case INT -> NODES.numberNode(parser.getIntValue());
            case LONG -> NODES.numberNode(parser.getLongValue());
            default -> NODES.numberNode(parser.getBigIntegerValue());
        };
    }

    /** Returns the same text as {@link JsonNode#toString}. */
    static String compact(JsonNode node) {
        return write(node, false);
    }

    /** Returns the same text as {@link JsonNode#toPrettyString}. */
    static String pretty(JsonNode node) {
        return write(node, true);
    }

    private static String write(JsonNode node, boolean indented) {
        StringWriter text = new StringWriter();
        try (JsonParser tokens = node.traverse();
                JsonGenerator out = FACTORY.createGenerator(text)) {
            if (indented) {
                out.useDefaultPrettyPrinter();
            }
            for (JsonToken token = tokens.nextToken(); token != null; token = tokens.nextToken()) {
                if (token != JsonToken.NOT_AVAILABLE) {
                    out.copyCurrentEvent(tokens);
                } else if (!node.isMissingNode()) {
                    out.writeNull();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
