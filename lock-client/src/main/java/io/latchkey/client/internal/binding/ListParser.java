package io.latchkey.client.internal.binding;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A list as one text has it, with commas.
 *
 * @param element a boxed type
 */
public record ListParser(Class<?> element) implements Type {

    /** Null if one of them is no such element. */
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

    /** For messages. */
    @Override
    public String toString() {
        return "a list of " + element.getSimpleName();
    }
}
