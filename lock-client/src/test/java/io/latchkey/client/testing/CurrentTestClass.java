package io.latchkey.client.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Test classes run side by side in one process. Each thread knows for which of them it was started, and what it prints
 * goes into the file of that class, {@code target/test-output/CLASS.txt}.
 */
public final class CurrentTestClass implements BeforeAllCallback {
    private static final Path DIR = Path.of("target", "test-output");
    private static final String OF_SERVERS = "vert.x-";

    private static final InheritableThreadLocal<@Nullable Run> RUN = new InheritableThreadLocal<>() {
        @Override
        protected @Nullable Run childValue(@Nullable Run parents) {
            if (parents != null && !Thread.currentThread().getName().startsWith(OF_SERVERS)) {
                parents.threads.incrementAndGet();
            }
            return parents;
        }
    };

    private record Run(String name, OutputStream output, AtomicInteger threads) {
        Run(String name, OutputStream output) {
            this(name, output, new AtomicInteger());
        }
    }

    /** The outermost class; null in a thread that no test has started. */
    public static @Nullable String name() {
        Run run = RUN.get();
        return run == null ? null : run.name;
    }

    /**
     * How many threads were started so far for the class, or nested class, by itself or by others of them. Those that a
     * server starts in this process are not counted: it begins its workers when it has work for them.
     */
    public static int threadsStarted() {
        Run run = RUN.get();
        if (run == null) {
            throw new IllegalStateException("no test has started this thread");
        }
        return run.threads.get();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        Class<?> outermost = context.getRequiredTestClass();
        while (outermost.getEnclosingClass() != null) {
            outermost = outermost.getEnclosingClass();
        }
        String name = outermost.getName();
        Run run = RUN.get();
        RUN.set(new Run(name, run != null && run.name.equals(name) ? run.output : output(name)));
    }

    /** The console, unless the build wants files. */
    private static OutputStream output(String name) throws IOException {
        if (!Boolean.getBoolean("test.output.file")) {
            return System.out;
        }
        directByThread();
        Files.createDirectories(DIR);
        return Files.newOutputStream(DIR.resolve(name + ".txt"), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static synchronized void directByThread() {
        if (!(System.out instanceof Directed)) {
            System.setOut(new Directed(System.out));
            System.setErr(new Directed(System.err));
        }
    }

    private static final class Directed extends PrintStream {
        Directed(PrintStream others) {
            super(new ByThread(others), true, StandardCharsets.UTF_8);
        }
    }

    private static final class ByThread extends OutputStream {
        private final OutputStream others;

        ByThread(OutputStream others) {
            this.others = others;
        }

        private OutputStream output() {
            Run run = RUN.get();
            return run == null ? others : run.output;
        }

        @Override
        public void write(int b) throws IOException {
            output().write(b);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            output().write(bytes, from, length);
        }
    }
}
