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
 * Test classes run concurrently in one JVM. Each thread inherits the test class that started it, and its output goes to
 * that class's file, {@code target/test-output/CLASS.txt}.
 */
public final class CurrentTestClass implements BeforeAllCallback {
    private static final Path DIR = Path.of("target", "test-output");
    private static final String CLIENT_THREAD_PATTERN = "latchkey-(client|callback|handover).*";

    private static final InheritableThreadLocal<@Nullable Run> RUN = new InheritableThreadLocal<>() {
        @Override
        protected @Nullable Run childValue(@Nullable Run parentRun) {
            Thread parent = Thread.currentThread();
            if (parentRun != null
                    && (parent.equals(parentRun.testThread) || parent.getName().matches(CLIENT_THREAD_PATTERN))) {
                parentRun.threads.incrementAndGet();
            }
            return parentRun;
        }
    };

    private record Run(String name, OutputStream output, Thread testThread, AtomicInteger threads) {
        Run(String name, OutputStream output) {
            this(name, output, Thread.currentThread(), new AtomicInteger());
        }
    }

    /** Returns the outermost test class, or null on a thread that no test started. */
    public static @Nullable String name() {
        Run run = RUN.get();
        return run == null ? null : run.name;
    }

    /**
     * Returns the number of threads that the class or nested class and its clients have started so far. Other threads
     * that inherit the class do not count: a server starts workers on demand, and JVM-wide pools serve other classes.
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

    /** Returns the console, unless the build requests output files. */
    private static OutputStream output(String name) throws IOException {
        if (!Boolean.getBoolean("test.output.file")) {
            return System.out;
        }
        routeOutputByThread();
        Files.createDirectories(DIR);
        return Files.newOutputStream(DIR.resolve(name + ".txt"), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static synchronized void routeOutputByThread() {
        if (!(System.out instanceof RoutingPrintStream)) {
            System.setOut(new RoutingPrintStream(System.out));
            System.setErr(new RoutingPrintStream(System.err));
        }
    }

    private static final class RoutingPrintStream extends PrintStream {
        RoutingPrintStream(PrintStream fallback) {
            super(new PerThreadOutputStream(fallback), true, StandardCharsets.UTF_8);
        }
    }

    private static final class PerThreadOutputStream extends OutputStream {
        private final OutputStream fallback;

        PerThreadOutputStream(OutputStream fallback) {
            this.fallback = fallback;
        }

        private OutputStream output() {
            Run run = RUN.get();
            return run == null ? fallback : run.output;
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
