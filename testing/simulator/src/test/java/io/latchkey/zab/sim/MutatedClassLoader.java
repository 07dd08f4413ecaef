package io.latchkey.zab.sim;

import io.latchkey.zab.sim.MutationRunner.Kill;
import io.latchkey.zab.testing.SourceEdit;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loads a second copy of the product and the simulator, with some classes recompiled from edited source code. */
final class MutatedClassLoader extends ClassLoader {
    private static final String ENGINE_MODULE = "zab-engine";

    private final Map<String, byte[]> changed;

    private MutatedClassLoader(Map<String, byte[]> changed) {
        super(MutatedClassLoader.class.getClassLoader());
        this.changed = changed;
    }

    /** @throws UncheckedIOException if an edit no longer applies to the source code */
    static MutatedClassLoader with(SourceMutation bug) {
        try {
            return new MutatedClassLoader(compile(editsOf(bug)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot plant " + bug, e);
        }
    }

    static List<SourceEdit> editsOf(SourceMutation bug) {
        Path root = repositoryRoot();
        return bug.edits().stream()
                .map(edit -> new SourceEdit(root.resolve(edit.file()), edit.right(), edit.wrong()))
                .toList();
    }

    private static Path repositoryRoot() {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.isDirectory(directory.resolve(ENGINE_MODULE))) {
                return directory;
            }
        }
        throw new IllegalStateException("the repository's root is not above " + start);
    }

    /** Returns the compiled classes by resource name. */
    private static Map<String, byte[]> compile(List<SourceEdit> edits) throws IOException {
        Path output = Files.createTempDirectory("latchkey-mutation");
        Map<String, byte[]> classes = new HashMap<>();
        try {
            SourceEdit.compile(edits, System.getProperty("java.class.path"), output);
            for (Path file : filesIn(output)) {
                if (file.toString().endsWith(".class")) {
                    classes.put(
                            output.relativize(file).toString().replace(File.separatorChar, '/'),
                            Files.readAllBytes(file));
                }
            }
        } finally {
            for (Path file : filesIn(output)) {
                Files.delete(file);
            }
        }
        return classes;
    }

    /** Lists a directory recursively, with each directory after its contents. */
    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            boolean own = name.startsWith("io.latchkey.") && !name.equals(LoggedErrors.class.getName());
            if (loaded == null && own) {
                byte[] bytes = bytes(name);
                loaded = defineClass(name, bytes, 0, bytes.length);
            }
            return loaded == null ? super.loadClass(name, resolve) : loaded;
        }
    }

    private byte[] bytes(String name) throws ClassNotFoundException {
        String resource = name.replace('.', '/') + ".class";
        byte[] bytes = changed.get(resource);
        if (bytes != null) {
            return bytes;
        }
        try (InputStream in = getParent().getResourceAsStream(resource)) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Runs seeds until one detects the bug. Returns null if none does. */
    @Nullable
    Kill hunt(SourceMutation.Runs runs, long firstSeed, int seeds) {
        return Kill.of((String) call(MutationRunner.class, "huntHere", runs.name(), firstSeed, seeds));
    }

    /** Calls a static method in this loader's copy of a class. Only JDK types can be passed and returned. */
    Object call(Class<?> type, String name, Object... arguments) {
        try {
            Method method = Arrays.stream(loadClass(type.getName()).getDeclaredMethods())
                    .filter(candidate -> candidate.getName().equals(name))
                    .findFirst()
                    .orElseThrow();
            method.setAccessible(true);
            return method.invoke(null, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot run " + name + " with the edited classes", e);
        }
    }
}
