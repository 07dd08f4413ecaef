package io.latchkey.server.api;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JSON fields of a record. Jackson's data binding would do the same, but initializing it adds a fifth to the
 * duration of a command, even with an AOT cache.
 */
public final class MessageType {
    private static final ClassValue<MessageType> TYPES = new ClassValue<>() {
        @Override
        protected MessageType computeValue(Class<?> type) {
            return new MessageType(type);
        }
    };

    /** One component of the record. It copies the options that every response needs, because annotations are slow. */
    public record Field(
            String name,
            Type type,
            boolean nullable,
            boolean writeNull,
            boolean omitEmpty,
            boolean inline,
            JsonField options,
            Method accessor) {
        public boolean isRequired() {
            return !nullable && !omitEmpty;
        }

        /** Returns the records that this inlined component can have. */
        public List<Class<?>> alternatives() {
            Class<?> declared = accessor.getReturnType();
            return declared.isSealed()
                    ? List.of(declared.getPermittedSubclasses())
                    : declared.isRecord() ? List.of(declared) : List.of();
        }
    }

    /** Supplies the options of a component without the annotation. */
    private record Defaults(@JsonField int component) {
        static final JsonField OPTIONS = Defaults.class.getRecordComponents()[0].getAnnotation(JsonField.class);
    }

    private final List<Field> components = new ArrayList<>();
    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final Constructor<?> constructor;

    private MessageType(Class<?> type) {
        List<Class<?>> parameters = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            JsonField options = Objects.requireNonNullElse(component.getAnnotation(JsonField.class), Defaults.OPTIONS);
            Field field = new Field(
                    options.name().isEmpty() ? component.getName() : options.name(),
                    component.getGenericType(),
                    component.getAnnotatedType().isAnnotationPresent(Nullable.class),
                    options.writeNull(),
                    options.omitEmpty(),
                    options.inline(),
                    options,
                    component.getAccessor());
            field.accessor().setAccessible(true);
            parameters.add(component.getType());
            components.add(field);
            if (!options.inline()) {
                fields.put(field.name(), field);
            } else {
                field.alternatives().forEach(part -> fields.putAll(of(part).fields));
            }
        }
        try {
            constructor = type.getDeclaredConstructor(parameters.toArray(new Class<?>[0]));
            constructor.setAccessible(true);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " has no canonical constructor", e);
        }
    }

    public static MessageType of(Class<?> type) {
        return TYPES.get(type);
    }

    public List<Field> components() {
        return components;
    }

    /** Returns the fields by name, including those of inlined records. */
    public Map<String, Field> fields() {
        return fields;
    }

    /** Returns the name of the list that continues on the next page. */
    public String pagedField() {
        for (Field field : fields.values()) {
            if (field.options().paged()) {
                return field.name();
            }
        }
        throw new IllegalStateException(constructor.getName() + " has no paged field");
    }

    /** Returns the members of a record's JSON object. Records among their values are not converted. */
    public static Map<String, @Nullable Object> members(Record message) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        visit(message, members::put);
        return members;
    }

    /** Receives one member of a JSON object. */
    public interface MemberVisitor<E extends Exception> {
        void visit(String name, @Nullable Object value) throws E;
    }

    /** Visits the {@link #members} without building a map. */
    public static <E extends Exception> void visit(Record message, MemberVisitor<E> visitor) throws E {
        for (Field field : of(message.getClass()).components) {
            Object value = get(message, field);
            if (value == null) {
                if (field.writeNull()) {
                    visitor.visit(field.name(), null);
                }
            } else if (field.inline()) {
                visit((Record) value, visitor);
            } else if (!field.omitEmpty() || !isEmpty(value)) {
                visitor.visit(field.name(), value instanceof Optional<?> held ? held.orElse(null) : value);
            }
        }
    }

    private static boolean isEmpty(Object value) {
        return switch (value) {
            case Boolean flag -> !flag;
            case Number number -> number.doubleValue() == 0;
            case String text -> text.isEmpty();
            case Collection<?> elements -> elements.isEmpty();
            case Map<?, ?> members -> members.isEmpty();
            default -> false;
        };
    }

    private static @Nullable Object get(Record message, Field field) {
        try {
            return field.accessor().invoke(message);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + field.accessor(), e);
        }
    }

    /** A constructor rejects its arguments with IllegalArgumentException. */
    Object create(@Nullable Object[] arguments) {
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof IllegalArgumentException invalid) {
                throw new InvalidMessageException(String.valueOf(invalid.getMessage()));
            }
            throw new IllegalStateException("cannot create " + constructor.getName(), e);
        }
    }
}
