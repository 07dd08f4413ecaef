package io.latchkey.spring.internal.names;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.springframework.util.ReflectionUtils;

/** Reads the state of an application's key class. */
final class KeyFields {
    private KeyFields() {}

    /**
     * Returns the instance fields, sorted by name. Returns none if any is inaccessible or belongs to the JDK, so that
     * {@code --add-opens} for a JDK package does not affect a name.
     */
    static List<Field> of(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(type, fields::add, field -> !Modifier.isStatic(field.getModifiers()));
        fields.sort(Comparator.comparing(Field::getName));
        return fields.stream().allMatch(field -> !isOfJdk(field) && field.trySetAccessible()) ? fields : List.of();
    }

    private static boolean isOfJdk(Field field) {
        Module module = field.getDeclaringClass().getModule();
        return module.isNamed() && module.getName().startsWith("java.");
    }
}
