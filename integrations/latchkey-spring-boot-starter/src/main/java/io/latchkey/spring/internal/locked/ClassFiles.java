package io.latchkey.spring.internal.locked;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Reads and caches the class files that one class can refer to. Names are internal names, with slashes. */
final class ClassFiles {
    private final @Nullable ClassLoader loader;
    private final Map<String, Optional<Class<?>>> classes = new HashMap<>();
    private final Map<Class<?>, Optional<ClassModel>> models = new HashMap<>();
    private final Map<String, List<ClassModel>> hierarchies = new HashMap<>();

    ClassFiles(Class<?> origin) {
        this.loader = origin.getClassLoader();
        classes.put(nameOf(origin), Optional.of(origin));
    }

    static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** Returns empty for a class of an optional library that is absent. */
    Optional<Class<?>> load(String name) {
        return classes.computeIfAbsent(name, _ -> {
            try {
                return Optional.of(Class.forName(name.replace('/', '.'), false, loader));
            } catch (ClassNotFoundException | LinkageError absent) {
                return Optional.empty();
            }
        });
    }

    /** Returns a class and its supertypes in the order in which they override each other, without generated classes. */
    List<ClassModel> hierarchy(String name) {
        return hierarchies.computeIfAbsent(
                name,
                _ -> load(name).stream()
                        .flatMap(type -> supertypes(type).stream())
                        .flatMap(type -> models.computeIfAbsent(type, ClassFiles::read).stream())
                        .toList());
    }

    private static List<Class<?>> supertypes(Class<?> type) {
        List<Class<?>> all = new ArrayList<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            all.add(each);
        }
        for (int i = 0; i < all.size(); i++) {
            all.addAll(List.of(all.get(i).getInterfaces()));
        }
        // The last occurrence of an interface is after all that extend it.
        return all.reversed().stream().distinct().toList().reversed();
    }

    private static Optional<ClassModel> read(Class<?> type) {
        try (InputStream bytes = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            return bytes == null ? Optional.empty() : Optional.of(ClassFile.of().parse(bytes.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class file of " + type.getName(), e);
        }
    }

    /** Returns the method that a call on an instance of exactly this class runs. */
    Optional<MethodModel> method(String owner, String name, String descriptor) {
        return hierarchy(owner).stream()
                .flatMap(type -> type.methods().stream())
                .filter(method -> method.methodName().equalsString(name)
                        && method.methodType().equalsString(descriptor))
                .findFirst();
    }

    /** Returns the class that declares a field. */
    String fieldOwner(String owner, String name) {
        return hierarchy(owner).stream()
                .filter(type -> type.fields().stream()
                        .anyMatch(field -> field.fieldName().equalsString(name)))
                .map(type -> type.thisClass().asInternalName())
                .findFirst()
                .orElse(owner);
    }
}
