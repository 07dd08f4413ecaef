package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.zab.tree.Request;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Orders the scheduled changes that share a key. Any change to a key cancels its schedules, except for one of theirs. */
final class KeySchedules {
    private final RolloutStore store;
    private final Rollout rollout;
    private final Set<String> keys;

    /** The other schedules that share a key and are still valid. */
    private final List<Rollout> others;

    /** @param rollout one with a start time */
    KeySchedules(RolloutStore store, Rollout rollout) {
        this.store = store;
        this.rollout = rollout;
        this.keys = Set.copyOf(rollout.spec().keyNames());
        this.others = store.all().stream()
                .filter(other -> other.isScheduled()
                        && other.number() != rollout.number()
                        && !Collections.disjoint(keys, other.spec().keyNames())
                        && new RolloutContext(store).obsolescence(other, 0) == null)
                .toList();
    }

    private static Instant time(Rollout scheduled) {
        return Objects.requireNonNull(scheduled.spec().plan().at());
    }

    /**
     * Checks a new schedule.
     *
     * @throws ConfigWriteException if it conflicts with another
     */
    void requireCompatible() {
        for (Rollout other : others) {
            if (time(other).equals(time(rollout))) {
                String key = other.spec().keyNames().stream()
                        .filter(keys::contains)
                        .findFirst()
                        .orElseThrow();
                throw new ConfigWriteException(
                        ConfigFailureReason.NOT_ACCEPTED,
                        KeyedMessage.EMPTY
                                .key(key)
                                .text(" is already scheduled for " + time(other) + " by rollout " + other.number()
                                        + "; each change to a key must have its own time. To replace it, run"
                                        + " 'latchkey rollout abort " + other.namespace() + " "
                                        + other.number() + "'"));
            }
        }
    }

    /** Returns whether an earlier schedule gives the key a value. */
    boolean isSetEarlier(String key) {
        return others.stream()
                .filter(other -> time(other).isBefore(time(rollout)))
                .flatMap(other -> other.spec().keys().stream())
                .anyMatch(each -> each.name().equals(key) && !each.delete());
    }

    /** Returns the rollout in progress that an earlier schedule of one of the keys has started, or null. */
    @Nullable
    Rollout runningPredecessor() {
        return store.all().stream()
                .filter(other -> other.state().isActive()
                        && !other.isScheduled()
                        && other.spec().plan().at() != null
                        && time(other).isBefore(time(rollout))
                        && !Collections.disjoint(keys, other.spec().keyNames()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the rollout in progress, or the waiting earlier schedule, for which a due schedule must wait; or null. */
    @Nullable
    Rollout blocker() {
        Stream<Rollout> inProgress = rollout.spec().plan().steps().isEmpty() || runningPredecessor() != null
                ? Stream.empty()
                : store.all().stream().filter(other -> other.state().isActive() && !other.isScheduled());
        Stream<Rollout> waiting = others.stream()
                .filter(other -> other.latest().awaiting() && time(other).isBefore(time(rollout)));
        return Stream.concat(inProgress, waiting).findFirst().orElse(null);
    }

    /** Checks a start again when it is committed, because one round can decide to start several schedules. */
    boolean mayStart() {
        return !isPreceded() && blocker() == null && runningPredecessor() == null;
    }

    /** Returns whether an earlier schedule must start first. After an outage, several can be due together. */
    private boolean isPreceded() {
        return others.stream()
                .anyMatch(other ->
                        other.state() == RolloutState.SCHEDULED && time(other).isBefore(time(rollout)));
    }

    /**
     * Checks a schedule that is being resumed, because it would overtake an earlier one that stays paused.
     *
     * @throws ConfigWriteException if there is such a schedule
     */
    void requireEarlierResumed() {
        for (Rollout other : others) {
            if (other.state() == RolloutState.PAUSED && time(other).isBefore(time(rollout))) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NOT_ACCEPTED,
                        "cannot resume " + rollout
                                + ": the changes to a key must start in order, and the earlier rollout "
                                + other.number() + " is paused; resume or abort it first");
            }
        }
    }

    /** Returns the requests that base the other schedules on the versions which publishing these values creates. */
    List<Request> rebaseOthers(List<GrayRelease.Item> published) {
        ConfigTree config = new ConfigTree(store.tree());
        Map<String, GrayRelease.Item> changed = new HashMap<>();
        published.stream()
                .filter(item -> !item.isLive(config))
                .forEach(item -> changed.put(item.key().key(), item));
        return others.stream()
                .map(other -> other.withKeys(other.spec().keys().stream()
                        .map(key -> rebased(config, key, changed.get(key.name())))
                        .toList()))
                .map(store::update)
                .toList();
    }

    private RolloutSpec.Key rebased(ConfigTree config, RolloutSpec.Key key, GrayRelease.@Nullable Item published) {
        if (published == null) {
            return key;
        }
        int version = config.version(new ConfigKey(store.namespace(), key.name())) + 1;
        return new RolloutSpec.Key(key.name(), key.delete(), published.isDeletion() ? 0 : version, version);
    }
}
