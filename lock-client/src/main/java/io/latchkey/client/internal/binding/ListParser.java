package io.latchkey.client.internal.binding;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type of a comma-separated list.
 *
 * @param element a boxed type
 */
public record ListParser(Class<?> element) implements Type {

    /** Returns null if any element is invalid. */
    @Nullable
    List<Object> parse(String text) {
        List<Object> all = new ArrayList<>();
        for (String part : RecordBinder.split(text)) {
            Object value = ScalarConverter.parse(part, element);
            if (value == null) {
                return null;
            }
            all.add(value);
        }
        return List.copyOf(all);
    }

    /** Returns a description for messages. */
    @Override
    public String toString() {
        return "a list of " + element.getSimpleName();
    }
}
