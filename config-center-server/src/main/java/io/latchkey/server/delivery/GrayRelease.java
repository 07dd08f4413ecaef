package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.config.ChangeType;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.write.Provenance;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A gray (canary) release: values that only selected instances receive.
 *
 * @param number the sequence number within the namespace
 * @param audience the clients that receive the values
 * @param priority the precedence for overlapping keys; the higher priority wins, then the later release
 * @param provenance the request that started it
 * @param zxid the transaction that last changed it
 * @param rollout the number of the rollout that controls it, or 0
 * @param attempt the idempotency key of the request that started it, or empty
 */
public record GrayRelease(
        int number,
        GrayTargeting audience,
        int priority,
        Provenance provenance,
        long timeMs,
        long zxid,
        List<Item> items,
        int rollout,
        String attempt) {
    public GrayRelease {
        items = List.copyOf(items);
    }

    public String author() {
        return provenance.note().author();
    }

    public String comment() {
        return provenance.comment();
    }

    public List<String> keys() {
        return items.stream().map(item -> item.key().key()).toList();
    }

    /**
     * A gray value.
     *
     * @param value null if the key is absent for the selected clients
     * @param base the live version that it replaces, taken when the release started, or 0 if there was none; {@link
     *     #ANY} if the release has not started or comes from an earlier server version
     */
    public record Item(ConfigKey key, byte @Nullable [] value, int base) {
        public static final int ANY = -1;

        public boolean isDeletion() {
            return value == null;
        }

        /** Returns this item based on the key's live version, unless it names a version. */
        Item basedOn(ConfigTree config) {
            return base != ANY ? this : new Item(key, value, config.liveVersion(key));
        }

        /** Returns whether this value is already published to all clients. */
        public boolean isLive(ConfigTree config) {
            ConfigKeyEntry live = config.get(key);
            return Arrays.equals(value, live == null ? null : live.value());
        }
    }

    /** Returns whether the client receives a key from this release, unless another takes precedence. */
    public boolean appliesTo(ConfigSubscriber subscriber) {
        return items.stream()
                        .anyMatch(item -> subscriber.subscribesTo(item.key().key()))
                && audience.matches(subscriber, number);
    }

    /** Returns a copy with a different audience. */
    GrayRelease withAudience(GrayTargeting others) {
        return new GrayRelease(number, others, priority, provenance, timeMs, zxid, items, rollout, attempt);
    }

    /**
     * Returns the version reported to clients. It is never a real key version, so a write that is conditional on it
     * fails.
     */
    public int version() {
        return DeliveryRemark.grayVersion(number);
    }

    /** Returns the change delivered to the selected clients. */
    public KeyChange change(Item item) {
        ChangeType kind = item.value() == null ? ChangeType.DELETE : ChangeType.PUT;
        return new KeyChange(
                item.key(), new Revision(version(), kind, author(), comment(), timeMs, zxid, 0), item.value());
    }
}
