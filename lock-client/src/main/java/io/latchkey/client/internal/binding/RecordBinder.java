package io.latchkey.client.internal.binding;

import io.latchkey.client.ConfigDefault;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds text values to records by component name. A missing value falls back to the component's {@link ConfigDefault},
 * or to the value from the record's no-argument constructor. Thread-safe.
 */
public final class RecordBinder {
    private static final Pattern LIST_SEPARATOR = Pattern.compile("\\s*,\\s*");
    private static final Pattern INNER_CAPITAL = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");
    private static final Set<Class<?>> LISTS = Set.of(List.class, Collection.class, Iterable.class);

    /** The normalized component names of each record. */
    private static final ClassValue<List<String>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents())
                    .map(component -> PropertyTree.normalize(component.getName()))
                    .toList();
        }
    };

    private RecordBinder() {}

    /**
     * Binds a record or any supported component type.
     *
     * @param path the location for error messages
     * @throws ValueConversionException if a value is invalid; the message names it but omits its text
     * @throws IllegalArgumentException if the type is not supported
     */
    public static Object bind(Type type, PropertyTree tree, String path) throws ValueConversionException {
        Object bound = value(type, tree.isMissing() && !isRecord(type) ? null : tree, path, null);
        if (bound == null) {
            throw missing(path);
        }
        return bound;
    }

    /** Returns whether binding a type can depend on the value at these levels under it. */
    public static boolean mayRead(Type type, List<String> levels) {
        if (levels.isEmpty() || !(type instanceof Class<?> known && known.isRecord())) {
            return true;
        }
        String name = PropertyTree.normalize(levels.getFirst());
        return COMPONENTS.get(known).contains(name);
    }

    /** Returns the key name for a component, such as {@code max-size} for {@code maxSize}. */
    static String toKebabCase(String component) {
        return INNER_CAPITAL.matcher(component).replaceAll("-").toLowerCase(Locale.ROOT);
    }

    /** Splits {@code a, b}. An empty text has no elements. */
    public static List<String> split(String text) {
        return text.isBlank() ? List.of() : List.of(LIST_SEPARATOR.split(text.strip(), -1));
    }

    private static ValueConversionException missing(String path) {
        return new ValueConversionException(path, "is missing and has no default");
    }

    private static boolean isRecord(Type type) {
        return type instanceof Class<?> known && known.isRecord();
    }

    /** Returns null if there is neither a value nor a default. */
    private static @Nullable Object value(
            Type type, @Nullable PropertyTree tree, String path, @Nullable Object fallback)
            throws ValueConversionException {
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            return generic(raw, generic.getActualTypeArguments(), tree, path, fallback);
        }
        if (!(type instanceof Class<?> known)) {
            throw new IllegalArgumentException(path + ": cannot convert to " + type.getTypeName());
        }
        if (known.isRecord() && !(tree != null && tree.text() != null && ScalarConverter.supports(known))) {
            return tree == null && fallback != null ? fallback : record(known, tree, path, fallback);
        }
        String text = tree == null ? null : tree.text();
        return text == null || tree == null ? fallback : scalar(known, text, tree.location(), tree.isSecret());
    }

    private static Object scalar(Class<?> type, String text, String place, boolean secret)
            throws ValueConversionException {
        Class<?> boxed = ScalarConverter.boxed(type);
        String reason = "";
        try {
            Object value = ScalarConverter.parse(text, boxed);
            if (value != null) {
                return value;
            }
        } catch (FactoryMethodException e) {
            reason = e.reason(secret);
        }
        throw new ValueConversionException(place, "is not " + ScalarConverter.expectedFormat(boxed) + reason);
    }

    private static @Nullable Object generic(
            Class<?> raw, Type[] arguments, @Nullable PropertyTree tree, String path, @Nullable Object fallback)
            throws ValueConversionException {
        if (raw == Optional.class) {
            Object there = tree == null ? null : value(arguments[0], tree, path, null);
            return there != null ? Optional.of(there) : fallback != null ? fallback : Optional.empty();
        }
        if (LISTS.contains(raw)) {
            return tree == null && fallback != null ? fallback : List.copyOf(items(arguments[0], tree, path));
        }
        if (raw == Set.class) {
            return tree == null && fallback != null
                    ? fallback
                    : Collections.unmodifiableSet(new LinkedHashSet<>(items(arguments[0], tree, path)));
        }
        if (raw == Map.class) {
            return tree == null && fallback != null ? fallback : map(arguments, tree, path);
        }
        throw new IllegalArgumentException(path + ": cannot convert to " + raw.getName());
    }

    private static List<Object> items(Type type, @Nullable PropertyTree tree, String path)
            throws ValueConversionException {
        List<Object> items = new ArrayList<>();
        if (tree == null) {
            return items;
        }
        String text = tree.hasChildren() ? null : tree.text();
        if (text != null) {
            for (String part : split(text)) {
                PropertyTree item = new PropertyTree(tree.location());
                item.set(part);
                if (tree.isSecret()) {
                    item.markSecret();
                }
                items.add(bind(type, item, path));
            }
        }
        for (PropertyTree item : tree.items()) {
            items.add(bind(type, item, path + "[" + items.size() + "]"));
        }
        return items;
    }

    private static Map<Object, Object> map(Type[] types, @Nullable PropertyTree tree, String path)
            throws ValueConversionException {
        Map<Object, Object> map = new LinkedHashMap<>();
        if (tree == null) {
            return map;
        }
        if (!(types[0] instanceof Class<?> keyType)) {
            throw new IllegalArgumentException(path + ": cannot convert to " + types[0].getTypeName());
        }
        Map<String, PropertyTree> values = new LinkedHashMap<>();
        if (types[1] instanceof Class<?> valueType && !valueType.isRecord()) {
            tree.forEachText(values::put); // Dots are part of the name here.
        } else {
            values.putAll(tree.children);
        }
        for (Map.Entry<String, PropertyTree> each : values.entrySet()) {
            PropertyTree value = each.getValue();
            map.put(
                    scalar(keyType, each.getKey(), value.location(), false),
                    bind(types[1], value, path + "." + each.getKey()));
        }
        return Collections.unmodifiableMap(map);
    }

    /** @param fallback a record that supplies missing values, or null */
    private static Object record(Class<?> type, @Nullable PropertyTree tree, String path, @Nullable Object fallback)
            throws ValueConversionException {
        Object defaults = fallback != null ? fallback : defaultsOf(type);
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] values = new @Nullable Object[components.length];
        for (int i = 0; i < components.length; i++) {
            RecordComponent component = components[i];
            String below =
                    path.isEmpty() ? toKebabCase(component.getName()) : path + "." + toKebabCase(component.getName());
            PropertyTree found = tree == null ? null : tree.find(component.getName());
            Object other = defaultOf(component, defaults, below);
            boolean absent = found == null && other == null && isNullable(component);
            Object value = absent ? null : value(component.getGenericType(), found, below, other);
            if (value == null && !absent) {
                throw missing(below);
            }
            values[i] = value;
        }
        return construct(type, components, values, tree, path);
    }

    private static @Nullable Object defaultOf(RecordComponent component, @Nullable Object defaults, String path)
            throws ValueConversionException {
        ConfigDefault written = component.getAnnotation(ConfigDefault.class);
        if (written != null) {
            PropertyTree tree = new PropertyTree(path);
            tree.set(written.value());
            return value(component.getGenericType(), tree, path, null);
        }
        return defaults == null ? null : read(component, defaults);
    }

    private static @Nullable Object read(RecordComponent component, Object owner) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot read " + component, e);
        }
    }

    /** Creates the defaults with the no-argument constructor. */
    private static @Nullable Object defaultsOf(Class<?> type) {
        if (type.getRecordComponents().length == 0) {
            return null;
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (NoSuchMethodException e) {
            return null; // Most records have none.
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot create the defaults of " + type.getName(), e);
        }
    }

    /** Accepts any annotation with that simple name. */
    private static boolean isNullable(RecordComponent component) {
        return !component.getType().isPrimitive()
                && Stream.of(
                                component.getAnnotations(),
                                component.getAnnotatedType().getAnnotations())
                        .flatMap(Arrays::stream)
                        .map(Annotation::annotationType)
                        .anyMatch(type -> type.getSimpleName().equals("Nullable"));
    }

    private static Object construct(
            Class<?> type,
            RecordComponent[] components,
            @Nullable Object[] values,
            @Nullable PropertyTree tree,
            String path)
            throws ValueConversionException {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw new ValueConversionException(
                    "", (path.isEmpty() ? "" : path + ": ") + redactedMessage(e.getCause(), tree));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot instantiate " + type.getName(), e);
        }
    }

    /** Returns the message of the record constructor's exception, with the values redacted. */
    private static String redactedMessage(@Nullable Throwable cause, @Nullable PropertyTree tree) {
        String message = cause == null ? null : cause.getMessage();
        if (message == null || tree == null) {
            return "rejected by the record's constructor: "
                    + (cause == null ? "" : cause.getClass().getSimpleName());
        }
        List<String> hidden = new ArrayList<>();
        boolean[] secret = new boolean[1];
        tree.forEachText((name, leaf) -> {
            hidden.add(leaf.textOrNothing());
            secret[0] |= leaf.isSecret();
        });
        if (secret[0]) {
            return "rejected by the record's constructor (message omitted because it may contain a secret)";
        }
        hidden.sort((a, b) -> b.length() - a.length()); // Longest first, so that no fragment of a value remains.
        for (String text : hidden) {
            message = text.isBlank() ? message : message.replace(text.strip(), "…");
        }
        return message;
    }
}
