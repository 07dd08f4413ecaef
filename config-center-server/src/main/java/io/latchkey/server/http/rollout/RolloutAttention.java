package io.latchkey.server.http.rollout;

import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.api.rollout.RolloutSummary;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.Revision;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.rollout.Rollout;
import io.latchkey.server.rollout.RolloutIndex;
import io.latchkey.server.rollout.RolloutStore;
import io.latchkey.zab.tree.DataTree;
import java.util.Collections;
import java.util.Comparator;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects the rollouts that are active, or that ended automatically without publishing and are still unresolved. */
public record RolloutAttention(HttpLoopContext loop, RolloutIndex index) {
    /** Long enough for a rollback at night to be seen on the next working day, including after a weekend. */
    private static final long FAILURE_MS = TimeUnit.DAYS.toMillis(3);

    /** Returns them newest first. Must not run on an event loop. */
    public Stream<RolloutSummary> list(DataTree tree, AuthenticatedCaller caller, Predicate<String> namespaces) {
        long nowMs = loop.wallClockMs();
        return index.entries(tree).stream()
                .filter(entry -> namespaces.test(entry.namespace()))
                .filter(entry -> entry.state().isActive() || isRecentFailure(entry, nowMs))
                .sorted(Comparator.comparingLong(RolloutIndex.Entry::zxid).reversed())
                .flatMap(entry -> {
                    RolloutStore store = new RolloutStore(tree, entry.namespace());
                    RolloutMessages messages = new RolloutMessages(store, caller, loop.reader(tree, caller), nowMs);
                    return Stream.of(store.require(entry.number()))
                            .filter(messages::isVisible)
                            .filter(rollout -> rollout.state().isActive() || !isResolved(store, rollout))
                            .map(messages::overview);
                });
    }

    private static boolean isRecentFailure(RolloutIndex.Entry entry, long nowMs) {
        return (entry.state() == RolloutState.ROLLED_BACK || entry.state() == RolloutState.CANCELLED)
                && nowMs - entry.latest().timeMs() < FAILURE_MS;
    }

    /** A later release or rollout of one of its keys shows that a user has reacted to the failure. */
    private static boolean isResolved(RolloutStore store, Rollout failed) {
        ConfigTree config = new ConfigTree(store.tree());
        long endedMs = failed.latest().timeMs();
        return store.isOrphaned(failed.number())
                || failed.keys().stream()
                        .map(config::newest)
                        .filter(Objects::nonNull)
                        .mapToLong(Revision::timeMs)
                        .anyMatch(timeMs -> timeMs > endedMs)
                || IntStream.rangeClosed(failed.number() + 1, store.newest())
                        .mapToObj(store::get)
                        .filter(Objects::nonNull)
                        .filter(later -> Objects.requireNonNull(store.tree().node(store.path(later.number())))
                                        .ctime()
                                >= endedMs)
                        .anyMatch(later -> !Collections.disjoint(later.keys(), failed.keys()));
    }
}
