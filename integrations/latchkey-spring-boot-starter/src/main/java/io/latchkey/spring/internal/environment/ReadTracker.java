package io.latchkey.spring.internal.environment;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Records who looks up which property, and when. An empty property source precedes the imported namespaces, so it sees
 * every lookup that they could influence, including lookups of properties that do not exist yet. Thread-safe.
 */
public final class ReadTracker {
    /** Bounds the memory used by applications that compute property names at run time. */
    private static final int NAMES_MAX = 50_000;

    private static final int CONDITION_FRAMES_MAX = 40;
    private static final int SWEEP_THRESHOLD_MIN = 64;

    public enum Phase {
        ENVIRONMENT,
        CONTEXT,
        RUNNERS,
        RUNNING
    }

    public record StartupRead(StartupReader reader, PropertySnapshot snapshot) {}

    /** What a thread is doing: creating a bean, evaluating something for the refresher, or neither. */
    private record Frame(
            @Nullable BeanReader bean, @Nullable Lookups trace, boolean countsAsRead) {}

    /** Every name that anything has read. */
    public final Lookups everRead = new Lookups();

    /** Names read after startup and outside bean creation; such a reader sees the current value each time. */
    public final Lookups readLive = new Lookups();

    public final TypedReads typed = new TypedReads(this::muted, this::notifyNewReader);
    public final LoggerDefaults loggerDefaults = new LoggerDefaults();

    private final Queue<String> firstReads = new ConcurrentLinkedQueue<>();
    private final Set<String> readLiveFastPath = ConcurrentHashMap.newKeySet();
    private final Lookups beforeContext = new Lookups();
    private final Map<String, StartupRead> oldestUnreachable = new ConcurrentHashMap<>();
    private final Map<StartupRead, Lookups> startup = new ConcurrentHashMap<>();

    private final CreationDetector creations = new CreationDetector();

    /**
     * Each stack is confined to its thread. This is not a thread-local, because no callback reports the end of a bean's
     * creation, and an entry that stayed with a container's thread would retain the application's class loader.
     */
    private final Map<Thread, Deque<Frame>> frames = new ConcurrentHashMap<>();

    private volatile int sweepThreshold = SWEEP_THRESHOLD_MIN;

    private final Thread startupThread = Thread.currentThread();

    private volatile Phase phase = Phase.ENVIRONMENT;
    private volatile Supplier<@Nullable BeanReader> scopedInCreation = () -> null;
    private volatile Runnable onNewReader = () -> {};
    private volatile @Nullable PropertySnapshot committed;
    private volatile @Nullable Staged staged;

    private record Staged(Thread thread, PropertySnapshot snapshot) {}

    public PropertySource<?> newProbe(String sourceName) {
        return new EnumerablePropertySource<Object>(sourceName) {
            private final String[] none = {};

            @Override
            public String[] getPropertyNames() {
                return none;
            }

            @Override
            public boolean containsProperty(String name) {
                onLookup(name);
                return false;
            }

            @Override
            public @Nullable Object getProperty(String name) {
                onLookup(name);
                return null;
            }
        };
    }

    /**
     * Starts attributing reads to beans. Reads so far are attributed to the {@code initial} snapshot.
     *
     * @param scopedInCreation finds the scoped bean that the calling thread is creating; Spring announces only the
     *     first instance before it resolves the constructor arguments
     */
    public void contextCreated(PropertySnapshot initial, Supplier<@Nullable BeanReader> scopedInCreation) {
        this.committed = initial;
        this.scopedInCreation = scopedInCreation;
        startup.put(new StartupRead(StartupReader.ENVIRONMENT, initial), beforeContext);
        phase = Phase.CONTEXT;
    }

    public boolean hasContext() {
        return phase != Phase.ENVIRONMENT;
    }

    public void advanceTo(Phase next) {
        if (next.compareTo(phase) > 0) {
            phase = next;
            notifyNewReader();
        }
    }

    public boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    /** Sets the callback for reads that may change a status. It runs on the reading thread and must not block. */
    public void onNewReader(Runnable callback) {
        onNewReader = callback;
    }

    public void notifyNewReader() {
        onNewReader.run();
    }

    /** Passes on the names that were added to {@link #everRead} since the last call. */
    public void takeFirstReads(Consumer<String> consumer) {
        for (String name = firstReads.poll(); name != null; name = firstReads.poll()) {
            consumer.accept(name);
        }
    }

    public Map<StartupRead, Lookups> startupReads() {
        return Map.copyOf(startup);
    }

    public Lookups readBeforeContext() {
        return beforeContext;
    }

    /** Returns the snapshot that the calling thread reads from. */
    public PropertySnapshot snapshot() {
        Staged trial = staged;
        return trial != null && trial.thread().equals(Thread.currentThread())
                ? trial.snapshot()
                : Objects.requireNonNull(committed);
    }

    /** Returns the snapshot that threads other than the refresher read from. */
    public PropertySnapshot committed() {
        return Objects.requireNonNull(committed);
    }

    public void stage(PropertySnapshot snapshot) {
        staged = new Staged(Thread.currentThread(), snapshot);
    }

    public void commit() {
        committed = snapshot();
        staged = null;
    }

    /** Evaluates something on behalf of a reader, and adds its lookups to {@code trace}. */
    public <T extends @Nullable Object> T trace(Lookups trace, Supplier<T> evaluation) {
        return within(new Frame(null, trace, true), evaluation);
    }

    /** Like {@link #trace}, but the lookups are not evidence that the application reads a property. */
    public <T extends @Nullable Object> T inspect(Lookups trace, Supplier<T> evaluation) {
        return within(new Frame(null, trace, false), evaluation);
    }

    /** Runs bookkeeping whose lookups are not recorded. */
    public void muted(Runnable task) {
        within(new Frame(null, null, false), () -> {
            task.run();
            return true;
        });
    }

    /** Runs application code, such as listeners, whose lookups are live reads. */
    public void unmuted(Runnable task) {
        within(new Frame(null, null, true), () -> {
            task.run();
            return true;
        });
    }

    private <T extends @Nullable Object> T within(Frame frame, Supplier<T> evaluation) {
        Thread thread = Thread.currentThread();
        Deque<Frame> outer = frames.put(thread, new ArrayDeque<>(List.of(frame)));
        try {
            return evaluation.get();
        } finally {
            frames.compute(thread, (same, inner) -> outer);
        }
    }

    /** Attributes this thread's lookups to a bean for as long as the bean factory is creating it. */
    public void enter(BeanReader bean) {
        if (!bean.equals(currentBean())) {
            frames.computeIfAbsent(Thread.currentThread(), same -> new ArrayDeque<>())
                    .push(new Frame(bean, null, true));
        }
        if (frames.size() > sweepThreshold) {
            frames.keySet().removeIf(thread -> !thread.isAlive());
            sweepThreshold = Math.max(SWEEP_THRESHOLD_MIN, 2 * frames.size());
        }
    }

    public @Nullable BeanReader currentBean() {
        Frame frame = currentFrame();
        return frame == null ? null : frame.bean();
    }

    /** No callback reports that a creation has ended or failed, so finished beans are dropped here. */
    private @Nullable Frame currentFrame() {
        Deque<Frame> stack = frames.get(Thread.currentThread());
        if (stack == null) {
            return null;
        }
        for (Frame top = stack.peek(); top != null; top = stack.peek()) {
            if (top.bean() == null || top.bean().isInCreation()) {
                return top;
            }
            stack.pop();
        }
        frames.remove(Thread.currentThread());
        return null;
    }

    private void onLookup(String name) {
        if (NamespaceSource.SELF.equals(name)) {
            return;
        }
        Frame frame = currentFrame();
        typed.onLookup(frame == null || (frame.countsAsRead() && frame.trace() == null) ? name : null);
        if (frame != null && frame.trace() != null) {
            frame.trace().add(name);
            if (frame.countsAsRead()) {
                markRead(name);
            }
        } else if (frame != null && frame.bean() != null) {
            onBeanLookup(frame.bean(), name);
        } else if (frame == null && phase != Phase.RUNNING) {
            onStartupLookup(name);
        } else if (frame == null || frame.countsAsRead()) {
            onLiveLookup(name);
        }
    }

    private boolean markRead(String name) {
        return everRead.size() < NAMES_MAX && everRead.add(name) && firstReads.add(name);
    }

    private void onBeanLookup(BeanReader bean, String name) {
        bean.onLookup(name);
        if (markRead(name) && isImported(name)) {
            notifyNewReader();
        }
    }

    private void onCreationLookup(String name) {
        BeanReader scoped = scopedInCreation.get();
        if (scoped != null) {
            onBeanLookup(scoped, name);
            return;
        }
        markRead(name);
        StartupRead read = new StartupRead(StartupReader.UNREACHABLE, snapshot());
        Lookups lookups = startup.computeIfAbsent(read, same -> new Lookups());
        if (oldestUnreachable.size() < NAMES_MAX && lookups.add(name)) {
            forgetIntermediateReads(read, name);
            if (isImported(name)) {
                notifyNewReader();
            }
        }
    }

    /** Keeps the oldest and the latest read of a name, so that repeated creations do not retain every snapshot. */
    private void forgetIntermediateReads(StartupRead latest, String name) {
        StartupRead oldest = oldestUnreachable.computeIfAbsent(name, same -> latest);
        forgetReads(StartupReader.UNREACHABLE, name, read -> !read.equals(oldest) && !read.equals(latest));
    }

    private void onLiveLookup(String name) {
        if (creations.isCreating(name)) {
            onCreationLookup(name);
        } else if (!readLiveFastPath.contains(name)
                && readLiveFastPath.size() < NAMES_MAX
                && readLiveFastPath.add(name)) {
            readLive.add(name);
            markRead(name);
            if (isImported(name)) {
                notifyNewReader();
            }
        }
    }

    private boolean isImported(String name) {
        return snapshot().definesAtOrUnder(ConfigurationPropertyName.adapt(name, '.'));
    }

    private void onStartupLookup(String name) {
        Phase now = phase;
        boolean onStartupThread = startupThread.equals(Thread.currentThread());
        if (now == Phase.RUNNERS && !onStartupThread) {
            onLiveLookup(name);
            return;
        }
        markRead(name);
        if (now == Phase.ENVIRONMENT) {
            if (beforeContext.size() < NAMES_MAX && beforeContext.add(name)) {
                muted(() -> loggerDefaults.onLookup(name));
            }
            return;
        }
        StartupReader reader = now == Phase.RUNNERS || !onStartupThread
                ? StartupReader.UNKNOWN
                : isInCondition() ? StartupReader.CONDITION : StartupReader.CONTEXT;
        StartupRead read = new StartupRead(reader, snapshot());
        Lookups lookups = startup.computeIfAbsent(read, same -> new Lookups());
        if (lookups.size() < NAMES_MAX && lookups.add(name) && now == Phase.RUNNERS) {
            // A runner that loops never finishes startup. When it reads a name again, it has the newer value.
            forgetReads(StartupReader.UNKNOWN, name, earlier -> !earlier.equals(read));
            notifyNewReader();
        }
    }

    private void forgetReads(StartupReader reader, String name, Predicate<StartupRead> obsolete) {
        for (StartupRead earlier : new ArrayList<>(startup.keySet())) {
            if (earlier.reader() == reader && obsolete.test(earlier)) {
                startup.computeIfPresent(earlier, (same, lookups) -> {
                    lookups.remove(name);
                    return lookups.size() == 0 ? null : lookups;
                });
            }
        }
    }

    private static boolean isInCondition() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(stack -> stack.limit(CONDITION_FRAMES_MAX)
                        .anyMatch(frame -> SpringBootCondition.class.equals(frame.getDeclaringClass())));
    }
}
