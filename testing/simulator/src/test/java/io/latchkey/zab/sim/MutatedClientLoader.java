package io.latchkey.zab.sim;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** Client and simulator once more, beside those that run, with a mistake in the client's source. */
final class MutatedClientLoader extends ClassLoader {
    private static final Path SOURCES = Path.of("lock-client", "src", "main", "java");
    private static final List<String> OWN = List.of("io.latchkey.client.", "io.latchkey.zab.sim.");

    private final Map<String, byte[]> changed;

    private MutatedClientLoader(Map<String, byte[]> changed) {
        super(MutatedClientLoader.class.getClassLoader());
        this.changed = changed;
    }

    /** @throws IllegalStateException if the client's source is not what the mistake is about any more */
    static MutatedClientLoader with(ClientMutations mistake) {
        Map<String, String> sources = new HashMap<>();
        for (ClientMutations.Edit edit : mistake.edits()) {
            String source = sources.computeIfAbsent(edit.file(), MutatedClientLoader::read);
            if (source.indexOf(edit.right()) < 0 || source.indexOf(edit.right()) != source.lastIndexOf(edit.right())) {
                throw new IllegalStateException(mistake + ": " + edit.file() + " does not say once: " + edit.right());
            }
            sources.put(edit.file(), source.replace(edit.right(), edit.wrong()));
        }
        return new MutatedClientLoader(compile(sources));
    }

    private static String read(String file) {
        Path root = Path.of("").toAbsolutePath();
        while (root != null && !Files.isDirectory(root.resolve(SOURCES))) {
            root = root.getParent();
        }
        if (root == null) {
            throw new IllegalStateException(
                    "the client's source is not above " + Path.of("").toAbsolutePath());
        }
        try {
            return Files.readString(root.resolve(SOURCES).resolve(file));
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
            boolean own = OWN.stream().anyMatch(name::startsWith) && !name.equals(ClientErrors.class.getName());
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

    /**
     * Runs seeds with clients that take locks as often as they can, until a checker tells of the mistake.
     *
     * @return the first seed that finds it and what told of it, in words; "" if none does
     */
    String hunt(long firstSeed, int seeds) {
        try {
            return (String) loadClass(MutationRunner.class.getName())
                    .getDeclaredMethod("huntLocked", long.class, int.class)
                    .invoke(null, firstSeed, seeds);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the simulator does not run with another client", e);
        }
    }
}
