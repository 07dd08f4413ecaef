package io.latchkey.server.api;

import io.latchkey.server.api.MessageType.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts parsed JSON, which consists of maps, lists and scalars, to a record. Both directions reject a missing field
 * and a wrong type. A request must also have no unknown field and respect its bounds, while a response may come from a
 * newer server.
 */
public final class MessageReader {
    private final boolean isRequest;
    /** The names and indexes that lead to the current value. */
    private final List<Object> path = new ArrayList<>();

    private MessageReader(boolean isRequest) {
        this.isRequest = isRequest;
    }

    /** @throws InvalidMessageException if the JSON does not match */
    public static <T extends Record> T request(@Nullable Object json, Class<T> type) {
        return type.cast(new MessageReader(true).object(json, type));
    }

    /** @throws InvalidMessageException if the JSON does not match */
    public static <T extends Record> T response(@Nullable Object json, Class<T> type) {
        return type.cast(new MessageReader(false).object(json, type));
    }

    private Object object(@Nullable Object json, Class<?> type) {
        if (!(json instanceof Map<?, ?> members)) {
            throw invalid("must be an object");
        }
        MessageType message = MessageType.of(type);
        Message declared = type.getAnnotation(Message.class);
        if (isRequest && (declared == null || !declared.ignoresUnknown())) {
            for (Object name : members.keySet()) {
                if (!message.fields().containsKey(String.valueOf(name))) {
                    throw new InvalidMessageException(
                            "unknown field \"" + name + "\": supported fields are "
                                    + String.join(
                                            ", ", new TreeSet<>(message.fields().keySet())) + location(path.size()),
                            "unknown-field");
                }
            }
        }
        return create(members, message);
    }

    private Object create(Map<?, ?> members, MessageType message) {
        @Nullable Object[] arguments = new Object[message.components().size()];
        for (int i = 0; i < arguments.length; i++) {
            Field field = message.components().get(i);
            if (field.inline()) {
                arguments[i] = inlined(members, field);
            } else {
                path.add(field.name());
                arguments[i] = field(members, field);
                path.removeLast();
            }
        }
        return message.create(arguments);
    }

    private @Nullable Object inlined(Map<?, ?> members, Field field) {
        for (Class<?> alternative : field.alternatives()) {
            MessageType part = MessageType.of(alternative);
            if (!Collections.disjoint(part.fields().keySet(), members.keySet())) {
                return create(members, part);
            }
        }
        return field.nullable()
                ? null
                : create(members, MessageType.of(field.alternatives().getFirst()));
    }

    private @Nullable Object field(Map<?, ?> members, Field field) {
        Object json = members.get(field.name());
        Class<?> type = rawType(field.type());
        boolean needsText = isRequest
                && type == String.class
                && field.isRequired()
                && !field.options().mayBeEmpty();
        boolean acceptsNull = !field.isRequired() && (!isRequest || field.writeNull());
        boolean absent =
                json == null && (!members.containsKey(field.name()) || (acceptsNull && type != Optional.class));
        if (needsText && (absent || "".equals(json))) {
            throw invalid("is required and must not be empty");
        } else if (!absent) {
            return value(json, field.type(), field.options());
        } else if (field.isRequired()) {
            throw invalid("is required");
        }
        return field.nullable() ? null : empty(type);
    }

    private static Object empty(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "boolean" -> false;
            case "int", "long", "double" -> 0; // The constructor call widens it.
            case "String" -> "";
            case "List" -> List.of();
            case "Map" -> Map.of();
            default -> throw new IllegalStateException(type + " has no empty value");
        };
    }

    private @Nullable Object value(@Nullable Object json, Type type, JsonField options) {
        Class<?> raw = rawType(type);
        if (raw.isRecord()) {
            return object(json, raw);
        } else if (raw.isEnum()) {
            return constant(json, raw.getEnumConstants());
        }
        return switch (raw.getSimpleName()) {
            case "String" -> require(json, String.class, "must be a string");
            case "boolean", "Boolean" -> require(json, Boolean.class, "must be true or false");
            case "int", "Integer" -> (int) integer(json, Integer.MIN_VALUE, Integer.MAX_VALUE, options);
            case "long", "Long" -> integer(json, Long.MIN_VALUE, Long.MAX_VALUE, options);
            case "double", "Double" ->
                require(json, Number.class, "must be a number").doubleValue();
            case "List" -> list(require(json, List.class, "must be an array"), argument(type, 0), options);
            case "Map" -> map(require(json, Map.class, "must be an object"), argument(type, 1), options);
            case "Optional" -> Optional.ofNullable(json == null ? null : value(json, argument(type, 0), options));
            case "Object" -> json;
            default -> throw new IllegalStateException("a message cannot contain " + type);
        };
    }

    private <T> T require(@Nullable Object json, Class<T> type, String rule) {
        if (json == null || !type.isInstance(json)) {
            throw invalid(rule);
        }
        return type.cast(json);
    }

    private long integer(@Nullable Object json, long typeMin, long typeMax, JsonField options) {
        long min = isRequest ? Math.max(typeMin, options.min()) : typeMin;
        long max = isRequest ? Math.min(typeMax, options.max()) : typeMax;
        // JSON Schema counts 6.0e4 as an integer, and clients compute durations as floating-point numbers.
        boolean whole = json instanceof Double real && real == Math.rint(real) && Math.abs(real) < 0x1p53;
        if (json instanceof Number given && (whole || given instanceof Integer || given instanceof Long)) {
            long number = given.longValue();
            if (number >= min && number <= max) {
                return number;
            }
        } else if (!(json instanceof BigInteger) && min == typeMin && max == typeMax) {
            throw invalid("must be an integer");
        }
        throw invalid("must be a number from " + min + " to " + max);
    }

    private Object constant(@Nullable Object json, Object[] constants) {
        for (Object constant : constants) {
            if (constant.toString().equals(json)) {
                return constant;
            }
        }
        throw invalid("must be one of "
                + String.join(
                        ", ", Arrays.stream(constants).map(Object::toString).toList()));
    }

    private List<?> list(List<?> json, Type type, JsonField options) {
        List<@Nullable Object> elements = new ArrayList<>(json.size());
        for (Object element : json) {
            path.add(elements.size());
            elements.add(value(element, type, options));
            path.removeLast();
        }
        return Collections.unmodifiableList(elements);
    }

    private Map<String, ?> map(Map<?, ?> json, Type type, JsonField options) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        for (Map.Entry<?, ?> member : json.entrySet()) {
            path.add(member.getKey());
            members.put((String) member.getKey(), value(member.getValue(), type, options));
            path.removeLast();
        }
        return Collections.unmodifiableMap(members);
    }

    private static Class<?> rawType(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }

    private InvalidMessageException invalid(String rule) {
        if (path.isEmpty()) {
            return new InvalidMessageException("the body must be a JSON object");
        } else if (path.getLast() instanceof String name) {
            return new InvalidMessageException("\"" + name + "\" " + rule + location(path.size() - 1));
        }
        return new InvalidMessageException(describe(path.size()) + " " + rule);
    }

    private String location(int depth) {
        return depth == 0 ? "" : " (in " + describe(depth) + ")";
    }

    /** Returns the start of the path, such as {@code changes[2].value}. */
    private String describe(int depth) {
        StringBuilder text = new StringBuilder();
        for (Object step : path.subList(0, depth)) {
            text.append(step instanceof Integer ? "[" + step + "]" : (text.isEmpty() ? "" : ".") + step);
        }
        return text.toString();
    }
}
