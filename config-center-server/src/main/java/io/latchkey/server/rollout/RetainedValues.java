package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.Approval;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The values that a namespace's latest failed rollout and its latest cancelled schedules keep for a retry.
 * They are part of the record, so retaining them creates no znode that a full server could reject.
 */
record RetainedValues(RolloutStore store) {
    /** A record that the leader rejected as too large would prevent the rollback. */
    private static final int RECORD_BYTES_MAX = 1_000_000;

    /** Returns whether an ended rollout can be retried. */
    static boolean hasFailed(Rollout ended) {
        return ended.state() == RolloutState.CANCELLED
                || ended.state() == RolloutState.ROLLED_BACK
                || (ended.state() == RolloutState.ABORTED && ended.latest().isRequested());
    }

    /** Returns the rollout with these values, or unchanged if they are too large. */
    static Rollout retain(Rollout failed, List<GrayRelease.Item> items) {
        Map<String, String> encoded = new HashMap<>();
        for (GrayRelease.Item item : items) {
            byte[] value = item.value();
            encoded.put(
                    item.key().key(), value == null ? "" : Base64.getEncoder().encodeToString(value));
        }
        List<String> values = failed.spec().keyNames().stream()
                .map(key -> Objects.requireNonNull(encoded.get(key)))
                .toList();
        Rollout retaining = failed.withRetained(values);
        return RolloutStore.encode(retaining).length <= RECORD_BYTES_MAX ? retaining : failed;
    }

    static List<GrayRelease.Item> items(Rollout failed) {
        List<GrayRelease.Item> items = new ArrayList<>();
        for (RolloutSpec.Key key : failed.spec().keys()) {
            byte[] value = key.delete()
                    ? null
                    : Base64.getDecoder().decode(failed.retained().get(items.size()));
            items.add(new GrayRelease.Item(new ConfigKey(failed.namespace(), key.name()), value, key.base()));
        }
        return items;
    }

    /** Returns the review that also covers a retry. An override is not repeated silently, and an approved time has passed. */
    static Approval approval(Rollout failed) {
        Approval given = failed.spec().provenance().approval();
        return given.isOverridden() || failed.spec().plan().at() != null ? Approval.NONE : given;
    }

    /** Returns the requests that discard all retained values of the namespace. */
    List<Request> discard() {
        return store.all().stream()
                .filter(Rollout::isRetryable)
                .map(this::discard)
                .toList();
    }

    Request discard(Rollout failed) {
        return store.update(failed.withRetained(List.of()));
    }

    /** Returns the requests that discard older values. One publish can cancel all schedules, so as many keep theirs. */
    List<Request> makeRoomFor(Rollout failed) {
        boolean cancelled = failed.state() == RolloutState.CANCELLED;
        return store.all().stream()
                .filter(other -> other.isRetryable() && (other.state() == RolloutState.CANCELLED) == cancelled)
                .skip(cancelled ? RolloutWrite.SCHEDULED_MAX - 1 : 0)
                .map(this::discard)
                .toList();
    }
}
