package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.internal.session.SerialTaskRunner;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listener that is told of one change after the other, and may never return from a call. */
final class ListenerDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerDispatcher.class);

    /** As the key of what is no change; no key has this name. */
    private static final String MARK = "\0";

    /** The same, when all values have been read for the first time; messages have it without the zero. */
    private static final String READY = "\0all keys";

    private final String prefix;
    private final ConfigListener listener;
    private final Backlog backlog;
    final boolean inTurn;
    private final Outcome outcome;
    private volatile long heard = Long.MAX_VALUE;
    /** The change that the listener is being told now. */
    private volatile @Nullable ConfigChange hearing;

    private final AtomicInteger calls = new AtomicInteger();
    private int callsSeen;
    private boolean stuck;

    /** What becomes of what the listener is told. On the listener's executor. */
    interface Outcome {
        /** All values have been read. */
        void ready();

        /**
         * The listener has failed.
         *
         * @param on null if it was on what was read first
         */
        void failed(@Nullable ConfigChange on, Throwable problem);

        /** {@link #heard} has changed. */
        void heard();
    }

    /** @param inTurn whether others wait for it to return */
    ListenerDispatcher(String prefix, ConfigListener listener, Executor executor, boolean inTurn, Outcome outcome) {
        this.outcome = outcome;
        this.prefix = prefix;
        this.listener = listener;
        this.inTurn = inTurn;
        this.backlog = new Backlog(executor, this::call);
    }

    void add(ConfigChange change) {
        backlog.add(change);
    }

    /** All values have been read for the first time. */
    void ready() {
        backlog.add(new ConfigChange(READY, null, null, 0, 0));
    }

    /** All changes up to this zxid have been added. */
    void mark(long zxid) {
        if (heard == Long.MAX_VALUE) {
            heard = 0;
        }
        backlog.add(new ConfigChange(MARK, null, null, 0, zxid));
    }

    /** The last mark that the listener has passed; the greatest number if there was none. */
    long heard() {
        return heard;
    }

    private void call(ConfigChange change) {
        if (change.key().equals(MARK)) {
            heard = change.zxid();
            outcome.heard();
            return;
        }
        calls.incrementAndGet();
        hearing = change;
        try {
            if (change.key().equals(READY)) {
                outcome.ready();
            } else {
                listener.onChange(change);
            }
        } catch (RuntimeException e) {
            LOG.error("a listener of {} failed on a change of {}", prefix, name(change), e);
            failed(change, e);
        } catch (Error e) { // the executor's affair, but the value is not in use
            failed(change, e);
            throw e;
        } finally {
            hearing = null;
        }
    }

    private void failed(ConfigChange change, Throwable problem) {
        outcome.failed(change.key().equals(READY) ? null : change, problem);
    }

    private static String name(ConfigChange change) {
        return change.key().replace("\0", "");
    }

    /**
     * Checks whether the listener has been busy with the same change since the last check. The log tells it once.
     *
     * @return true if this is the first check that finds the listener stuck
     */
    boolean turnsOutStuck(long seconds) {
        int call = calls.get();
        ConfigChange now = hearing;
        boolean same = now != null && call == callsSeen;
        boolean news = same && !stuck;
        if (news && now != null) {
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
        return news;
    }

    /**
     * Changes on their way to one listener, in order. When the listener falls far behind, changes of the same key are
     * joined into one. So even for a very slow listener, not much more than one change for each key waits. Any thread;
     * never blocks.
     */
    static final class Backlog {
        static final int APART_MAX = 1_000;

        private final SerialTaskRunner<ConfigChange> changes;
        private int foldAbove = APART_MAX;

        /** Calls the listener on the executor, one call at a time. */
        Backlog(Executor executor, Consumer<ConfigChange> listener) {
            changes = new SerialTaskRunner<>(executor, listener, this::fold);
        }

        void add(ConfigChange change) {
            changes.add(change);
        }

        /** Joins the changes of each key. The joined change stands where the newest one stood. */
        private void fold(Deque<ConfigChange> waiting) {
            if (waiting.size() <= foldAbove) {
                return;
            }
            Map<String, ConfigChange> folded = new LinkedHashMap<>();
            for (ConfigChange change : waiting) {
                ConfigChange earlier = folded.remove(change.key());
                String before = earlier == null ? change.before() : earlier.before();
                if (earlier == null || !isUndone(before, change)) {
                    folded.put(
                            change.key(),
                            new ConfigChange(change.key(), before, change.after(), change.version(), change.zxid()));
                }
            }
            waiting.clear();
            waiting.addAll(folded.values());
            // to join them again is worth the work only when about as many new changes have come
            foldAbove = Math.max(APART_MAX, 2 * waiting.size());
        }

        /**
         * Whether the changes of a key cancel each other out. For values that are no text, this can't be known here.
         */
        private static boolean isUndone(@Nullable String before, ConfigChange last) {
            return Objects.equals(before, last.after()) && (before != null || last.version() == LocalKeyTable.GONE);
        }
    }
}
