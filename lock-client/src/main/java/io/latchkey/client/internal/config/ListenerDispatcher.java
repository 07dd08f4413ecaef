package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.RedactedException;
import io.latchkey.client.internal.session.SerialTaskRunner;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches changes sequentially to one listener, which may block indefinitely. */
final class ListenerDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerDispatcher.class);

    /** The key of a progress marker. No real key has this name. */
    private static final String MARK = "\0";

    /** The key of the initial load marker. Log messages omit its zero character. */
    private static final String READY = "\0all keys";

    private final String prefix;
    private final ConfigListener listener;
    private final Backlog backlog;
    final boolean serialized;
    private final DispatchCallback outcome;
    private final AtomicLong processedZxid = new AtomicLong(Long.MAX_VALUE);
    /** The change currently being dispatched. */
    private volatile @Nullable ConfigChange currentChange;

    private final AtomicInteger calls = new AtomicInteger();
    private int callsSeen;
    private boolean stuck;

    /** Receives the outcome of each dispatch, on the listener's executor. */
    interface DispatchCallback {
        /** Returns whether the listener can receive decrypted values. */
        boolean decrypts();

        /** Called after the initial load. */
        void ready();

        /** Called when the listener returns normally. */
        void succeeded(ConfigChange on);

        /**
         * Called when the listener throws.
         *
         * @param on the change, or null for the initial load
         */
        void failed(@Nullable ConfigChange on, Throwable problem);

        /** Called at each marker, which counts as processed once the result completes. */
        CompletionStage<?> checkHealth();

        /** Called when the listener has processed all changes. */
        void idle();

        /** Called when {@link #processedZxid} has changed, on any thread. */
        void processedZxid();
    }

    /** @param serialized whether other listeners wait for this one to return */
    ListenerDispatcher(
            String prefix, ConfigListener listener, Executor executor, boolean serialized, DispatchCallback outcome) {
        this.outcome = outcome;
        this.prefix = prefix;
        this.listener = listener;
        this.serialized = serialized;
        this.backlog = new Backlog(executor, this::call);
    }

    void add(ConfigChange change) {
        backlog.add(change);
    }

    boolean isIdle() {
        return backlog.unprocessed.get() == 0;
    }

    /** Signals the initial load. */
    void ready() {
        backlog.add(new ConfigChange(READY, null, null, 0, 0));
    }

    /** Marks that all changes up to this zxid have been queued. */
    void mark(long zxid) {
        processedZxid.compareAndSet(Long.MAX_VALUE, 0);
        backlog.add(new ConfigChange(MARK, null, null, 0, zxid));
    }

    /** Returns the last marker that the listener has passed, or the maximum value if there was none. */
    long processedZxid() {
        return processedZxid.get();
    }

    private void call(ConfigChange change) {
        if (change.key().equals(MARK)) {
            var unused = outcome.checkHealth().whenComplete((result, problem) -> {
                processedZxid.accumulateAndGet(change.zxid(), Math::max); // Checks can complete in any order.
                outcome.processedZxid();
            });
            return;
        }
        calls.incrementAndGet();
        currentChange = change;
        try {
            if (change.key().equals(READY)) {
                outcome.ready();
            } else {
                listener.onChange(change);
                outcome.succeeded(change);
            }
        } catch (Throwable e) {
            // The executor handles an error, unless it could print a secret. It might also discard a linkage error,
            // which is the only sign of an incompatible library.
            if (e instanceof Error error
                    && !(e instanceof LinkageError)
                    && (!outcome.decrypts() || e instanceof VirtualMachineError)) {
                failed(change, e);
                throw error;
            }
            Throwable logged = outcome.decrypts() ? RedactedException.of(e) : e;
            LOG.error("a listener of {} failed on a change of {}", prefix, name(change), logged);
            failed(change, e);
        } finally {
            currentChange = null;
            if (backlog.unprocessed.decrementAndGet() == 0) {
                outcome.idle();
            }
        }
    }

    private void failed(ConfigChange change, Throwable problem) {
        outcome.failed(change.key().equals(READY) ? null : change, problem);
    }

    private static String name(ConfigChange change) {
        return change.key().replace("\0", "");
    }

    /**
     * Checks whether the listener has been handling the same change since the last check, and logs this once.
     *
     * @return true if this is the first check that finds it stuck
     */
    boolean detectStuck(long seconds) {
        int call = calls.get();
        ConfigChange now = currentChange;
        boolean same = now != null && call == callsSeen;
        boolean isNew = same && !stuck;
        if (isNew && now != null) {
            LOG.warn(
                    "listener {} of {} has been blocked for {} s handling a change of {}; it receives no further changes"
                            + " until it returns, and other listeners are not affected",
                    listener.getClass().getName(),
                    prefix,
                    seconds,
                    name(now));
        }
        callsSeen = call;
        stuck = same;
        return isNew;
    }

    /**
     * An ordered queue of changes for one listener. If the listener falls far behind, changes to the same key are
     * coalesced, which bounds the queue at about one change per key. Thread-safe and non-blocking.
     */
    static final class Backlog {
        static final int UNCOALESCED_MAX = 1_000;

        private final SerialTaskRunner<ConfigChange> changes;
        private int coalesceThreshold = UNCOALESCED_MAX;

        /** The changes that are queued or running, without progress markers. The consumer counts them down. */
        private final AtomicInteger unprocessed = new AtomicInteger();

        /** Calls the listener on the executor, one call at a time. */
        Backlog(Executor executor, Consumer<ConfigChange> listener) {
            changes = new SerialTaskRunner<>(executor, listener, this::coalesce);
        }

        void add(ConfigChange change) {
            unprocessed.addAndGet(weight(change));
            changes.add(change);
        }

        private static int weight(ConfigChange change) {
            return change.key().equals(MARK) ? 0 : 1;
        }

        /** Coalesces the changes of each key at the position of its newest change. */
        private void coalesce(Deque<ConfigChange> waiting) {
            if (waiting.size() <= coalesceThreshold) {
                return;
            }
            Map<String, ConfigChange> folded = new LinkedHashMap<>();
            for (ConfigChange change : waiting) {
                ConfigChange earlier = folded.remove(change.key());
                String before = earlier == null ? change.before() : earlier.before();
                if (earlier == null || !cancelsOut(before, change)) {
                    folded.put(
                            change.key(),
                            new ConfigChange(change.key(), before, change.after(), change.version(), change.zxid()));
                }
            }
            unprocessed.addAndGet(
                    folded.values().stream().mapToInt(Backlog::weight).sum()
                            - waiting.stream().mapToInt(Backlog::weight).sum());
            waiting.clear();
            waiting.addAll(folded.values());
            // Coalescing again only pays off after about as many new changes.
            coalesceThreshold = Math.max(UNCOALESCED_MAX, 2 * waiting.size());
        }

        /** Returns whether a key's changes cancel out. This cannot be determined here for non-text values. */
        private static boolean cancelsOut(@Nullable String before, ConfigChange last) {
            return Objects.equals(before, last.after()) && (before != null || last.version() == LocalKeyTable.ABSENT);
        }
    }
}
