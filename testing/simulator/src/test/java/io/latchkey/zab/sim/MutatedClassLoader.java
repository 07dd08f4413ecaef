package io.latchkey.zab.sim;

import io.latchkey.zab.sim.MutationRunner.Kill;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Loads a second copy of the product and the simulator, with some classes recompiled from edited source code. */
final class MutatedClassLoader extends ClassLoader {
    private static final String ENGINE_MODULE = "zab-engine";

    private final Map<String, byte[]> changed;

    private MutatedClassLoader(Map<String, byte[]> changed) {
        super(MutatedClassLoader.class.getClassLoader());
        this.changed = changed;
    }

    /** @throws IllegalStateException if an edit no longer applies to the source code */
    static MutatedClassLoader with(SourceMutation mistake) {
        Map<String, String> sources = new HashMap<>();
        for (SourceMutation.Edit edit : mistake.edits()) {
            String source = sources.computeIfAbsent(edit.file(), MutatedClassLoader::read);
            if (source.indexOf(edit.right()) < 0 || source.indexOf(edit.right()) != source.lastIndexOf(edit.right())) {
                throw new IllegalStateException(
                        mistake + ": " + edit.file() + " must contain exactly once: " + edit.right());
            }
            sources.put(edit.file(), source.replace(edit.right(), edit.wrong()));
        }
        return new MutatedClassLoader(compile(sources));
    }

    private static String read(String file) {
        Path root = Path.of("").toAbsolutePath();
        while (root != null && !Files.isDirectory(root.resolve(ENGINE_MODULE))) {
            root = root.getParent();
        }
        if (root == null) {
            throw new IllegalStateException(
                    "the repository's root is not above " + Path.of("").toAbsolutePath());
        }
        try {
            return Files.readString(root.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, byte[]> compile(Map<String, String> sources) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<JavaFileObject> files = new ArrayList<>();
        sources.forEach((name, text) -> files.add(new Source(name, text)));
        Map<String, ByteArrayOutputStream> compiled = new HashMap<>();
        StringWriter trouble = new StringWriter();
        List<String> options = List.of("-classpath", System.getProperty("java.class.path"), "-proc:none", "-nowarn");
        JavaFileManager manager = new InMemory(compiler.getStandardFileManager(null, null, null), compiled);
        if (!compiler.getTask(trouble, manager, null, options, null, files).call()) {
            throw new IllegalStateException(trouble.toString());
        }
        Map<String, byte[]> classes = new HashMap<>();
        compiled.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
        return classes;
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String file, String text) {
            super(URI.create("memory:///" + file), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> compiled;

        InMemory(JavaFileManager manager, Map<String, ByteArrayOutputStream> compiled) {
            super(manager);
            this.compiled = compiled;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            if (location != StandardLocation.CLASS_OUTPUT) {
                throw new IllegalStateException("nothing but classes is made, not " + location);
            }
            return new SimpleJavaFileObject(URI.create("memory:///" + className), kind) {
                @Override
                public OutputStream openOutputStream() {
                    ByteArrayOutputStream out = new ByteArrayOutputStream();
                    compiled.put(className, out);
                    return out;
                }
            };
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
        byte[] bytes = changed.get(name);
        if (bytes != null) {
            return bytes;
        }
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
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
