package io.latchkey.test;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.test.LatchkeyServerBuilder.Setup;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JUnit extension that provides a {@link LatchkeyServer}. Register it with {@link LatchkeyTest} or as a field:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final LatchkeyExtension latchkey = LatchkeyExtension.builder().server(s -> s.servers(3)).build();
 * }</pre>
 *
 * <p>With a static field, the server is shared by the test class; with an instance field, each test has its own. Test
 * methods, lifecycle methods and constructors can declare these parameters:
 *
 * <ul> <li>{@link LatchkeyServer} <li>{@link LockClient} or {@link ConfigClient}: a new client, named after the
 * parameter if the tests are compiled with {@code -parameters}. It is closed after the test, or after the class if it
 * was injected into {@code @BeforeAll} or a constructor. <li>a {@code String} annotated with {@link ConnectString}
 * </ul>
 *
 * <p>When no test is using the server, the extension clears injected faults and restarts stopped servers. When the
 * server is closed, sessions that tests opened and left open are handled as {@link Leaks}.
 */
public final class LatchkeyExtension
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final Logger log = LoggerFactory.getLogger(LatchkeyExtension.class);

    /** Gives each of several such extensions on one class its own server. */
    private final Namespace namespace = Namespace.create(LatchkeyExtension.class, this);

    private final @Nullable ExtensionOptions given;
    private final Set<LatchkeyServer> servers = ConcurrentHashMap.newKeySet();

    /** Creates an extension that reads its options from {@link LatchkeyTest}. */
    public LatchkeyExtension() {
        this(null);
    }

    private LatchkeyExtension(@Nullable ExtensionOptions given) {
        this.given = given;
    }

    /** Returns a builder for an extension that is registered as a field. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builder for {@link LatchkeyExtension}. Not thread-safe. */
    public static final class Builder {
        private LatchkeyServerBuilder server = LatchkeyServer.builder();
        private boolean perMethod;
        private Leaks leaks = Leaks.REPORT;

        private Builder() {}

        /** Customizes the server options. */
        public Builder server(UnaryOperator<LatchkeyServerBuilder> more) {
            server = more.apply(server);
            return this;
        }

        /** Starts a separate server for each test, even if the field is static. */
        public Builder perMethod() {
            this.perMethod = true;
            return this;
        }

        /** Sets the action for clients that are left open. Default: {@link Leaks#REPORT}. */
        public Builder leaks(Leaks what) {
            this.leaks = what;
            return this;
        }

        /**
         * Builds the extension.
         *
         * @throws IllegalArgumentException if a server option is out of range or conflicts with another
         */
        public LatchkeyExtension build() {
            return new LatchkeyExtension(new ExtensionOptions(server.setup(), perMethod, leaks));
        }
    }

    /**
     * Returns the server of the running test.
     *
     * @throws IllegalStateException if no server is running, or if concurrent tests each have their own
     */
    public LatchkeyServer server() {
        List<LatchkeyServer> running = List.copyOf(servers);
        if (running.size() == 1) {
            return running.get(0);
        }
        throw new IllegalStateException(
                running.isEmpty()
                        ? "no server is running; the extension starts it before the first test (or before each test) and stops"
                                + " it afterwards"
                        : running.size()
                                + " tests run concurrently, each with its own server; inject the server as a test method parameter");
    }

    private ExtensionOptions options(ExtensionContext context) {
        return given == null ? ExtensionOptions.of(context) : given;
    }

    // Lifecycle.

    @Override
    public void beforeAll(ExtensionContext context) {
        boolean own = !options(context).perMethod() && serverScope(context) == null;
        open(context, own);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Scope around = serverScope(context);
        open(context, around == null);
        if (around != null) {
            around.enter();
        }
    }

    private void open(ExtensionContext context, boolean withServer) {
        LatchkeyServer server =
                withServer ? LatchkeyServer.start(options(context).setup()) : null;
        Scope scope = new Scope(server);
        store(context).put(context.getUniqueId(), scope);
        if (server != null) {
            servers.add(server);
            store(context).put(Scope.class, scope);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (store(context).get(context.getUniqueId(), Scope.class) == null) {
            return; // A failure occurred before beforeEach(), so there is nothing to close.
        }
        try {
            close(context);
        } finally {
            Scope around = serverScope(context);
            if (around != null) {
                around.leave();
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        close(context);
    }

    private void close(ExtensionContext context) {
        Scope scope = store(context).remove(context.getUniqueId(), Scope.class);
        if (scope == null) {
            return; // Nothing to close, as in afterEach().
        }
        LatchkeyServer server = scope.own;
        if (server == null) {
            scope.closeClients();
            return;
        }
        store(context).remove(Scope.class);
        try (server) {
            server.restore(); // First, because closing a client waits for a response.
            scope.closeClients();
            checkForLeaks(server, context);
        } finally {
            servers.remove(server);
        }
    }

    private void checkForLeaks(LatchkeyServer server, ExtensionContext context) {
        Leaks what = options(context).leaks();
        List<String> open = what == Leaks.IGNORE ? List.of() : server.openSessions();
        if (open.isEmpty()) {
            return;
        }
        String text =
                "clients are still open at the end of " + context.getDisplayName() + ": " + String.join("; ", open);
        if (what == Leaks.FAIL) {
            throw new AssertionError(text);
        }
        log.warn("{}", text);
        context.publishReportEntry("latchkey.leaks", text);
    }

    private ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(namespace);
    }

    /** Returns the nearest scope that has a server. */
    private @Nullable Scope serverScope(ExtensionContext context) {
        return store(context).get(Scope.class, Scope.class);
    }

    // Parameter resolution.

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == LatchkeyServer.class
                || type == LockClient.class
                || type == ConfigClient.class
                || (type == String.class && parameter.isAnnotated(ConnectString.class));
    }

    @Override
    public Object resolveParameter(ParameterContext context, ExtensionContext extension) {
        Parameter parameter = context.getParameter();
        Scope around = serverScope(extension);
        LatchkeyServer server = around == null ? null : around.own;
        Scope scope = store(extension).get(extension.getUniqueId(), Scope.class);
        if (server == null || scope == null) {
            throw new ParameterResolutionException("no server is running yet for parameter '" + parameter.getName()
                    + "' of " + context.getDeclaringExecutable()
                    + "; with one server per test, only test, @BeforeEach and @AfterEach methods can receive it");
        }
        Class<?> type = parameter.getType();
        if (type == LatchkeyServer.class) {
            return server;
        } else if (type == String.class) {
            return server.connectString(context.findAnnotation(ConnectString.class)
                    .map(ConnectString::value)
                    .orElse(LatchkeyServer.SHARED_LINK));
        }
        Object client = type == LockClient.class
                ? server.lockClient(parameter.getName())
                : server.configClient(parameter.getName());
        scope.add(() -> server.closeClient(client));
        return client;
    }

    /** The options of an extension. */
    record ExtensionOptions(Setup setup, boolean perMethod, Leaks leaks) {
        static final ExtensionOptions USUAL = new ExtensionOptions(Setup.USUAL, false, Leaks.REPORT);

        /** Reads the annotation of the test class or its enclosing class. */
        static ExtensionOptions of(ExtensionContext context) {
            Class<?> type = context.getTestClass().orElse(null);
            while (type != null) {
                Optional<LatchkeyTest> found = AnnotationSupport.findAnnotation(type, LatchkeyTest.class);
                if (found.isPresent()) {
                    return of(found.get());
                }
                type = type.getEnclosingClass();
            }
            return USUAL;
        }

        private static ExtensionOptions of(LatchkeyTest wanted) {
            Duration timeout = Duration.ofMillis(wanted.sessionTimeoutMillis());
            Duration min = Setup.USUAL.sessionTimeoutMin();
            Duration max = Setup.USUAL.sessionTimeoutMax();
            LatchkeyServerBuilder server = LatchkeyServer.builder()
                    .servers(wanted.servers())
                    .sessionTimeouts(
                            timeout.compareTo(min) < 0 ? timeout : min, timeout.compareTo(max) > 0 ? timeout : max)
                    .clientTimeout(timeout);
            return new ExtensionOptions(server.setup(), wanted.perMethod(), wanted.leaks());
        }
    }

    /** The clients, and possibly the server, of a test class or test. Thread-safe. */
    private static final class Scope {
        final @Nullable LatchkeyServer own;
        private final Deque<Runnable> closing = new ConcurrentLinkedDeque<>();
        private final ReentrantLock lock = new ReentrantLock();
        private int runningTests;

        /** @param own the server, or null to use that of the enclosing scope */
        Scope(@Nullable LatchkeyServer own) {
            this.own = own;
        }

        /** Registers a cleanup action. Actions run in reverse order. */
        void add(Runnable close) {
            closing.push(close);
        }

        /** Records that a test has started using the server. */
        void enter() {
            lock.lock();
            try {
                runningTests++;
            } finally {
                lock.unlock();
            }
        }

        /** Records that a test has finished. Clears injected faults if no other test is using the server. */
        void leave() {
            lock.lock();
            try {
                runningTests--;
                if (runningTests == 0 && own != null) {
                    own.restore();
                }
            } finally {
                lock.unlock();
            }
        }

        void closeClients() {
            for (Runnable next = closing.poll(); next != null; next = closing.poll()) {
                next.run();
            }
        }
    }
}
