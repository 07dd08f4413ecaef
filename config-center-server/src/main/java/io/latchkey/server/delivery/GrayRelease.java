package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Reviewers;
import io.latchkey.server.config.Revision;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Values that only some applications get.
 *
 * @param number   counts in each namespace
 * @param audience who gets them
 * @param priority of two that have the same key, the one with the greater priority counts, then the later one
 * @param zxid     of the transaction that has changed it last
 * @param approved whether somebody has looked at the values, so that they may be published for everybody too
 * @param reviewers of the drafts that it was made from
 */
public record GrayRelease(
        int number,
        GrayTargeting audience,
        int priority,
        String author,
        String comment,
        long timeMs,
        long zxid,
        boolean approved,
        Reviewers reviewers,
        List<Item> items) {
    public GrayRelease {
        items = List.copyOf(items);
    }

    /**
     * A value for some.
     *
     * @param value null if the key is not there for those who get this
     * @param base  the version of the key that was live when the release began, 0 if there was none, and that it is to
     *              replace; {@link #ANY} if it has not begun yet, or on a server of an earlier release
     */
    public record Item(ConfigKey key, byte @Nullable [] value, int base) {
        public static final int ANY = -1;

        /** Whether everybody has that already. */
        boolean isLive(ConfigTree center) {
            ConfigTree.Entry live = center.get(key);
            return Arrays.equals(value, live == null ? null : live.value());
        }
    }

    /** Whether a client gets one of its keys by this release, unless another counts more. */
    public boolean isFor(ConfigSubscriber who) {
        return items.stream().anyMatch(item -> who.follows(item.key().key())) && audience.has(who, number);
    }

    /** The same for others. */
    GrayRelease to(GrayTargeting others) {
        return new GrayRelease(number, others, priority, author, comment, timeMs, zxid, approved, reviewers, items);
    }

    /** The same as it begins in this tree: each item remembers the version that people see there, and is to replace. */
    GrayRelease begun(ConfigTree center, boolean approvedNow) {
        List<Item> seen = items.stream()
                .map(item -> item.base() != Item.ANY
                        ? item
                        : new Item(item.key(), item.value(), center.liveVersion(item.key())))
                .toList();
        return new GrayRelease(number, audience, priority, author, comment, timeMs, zxid, approvedNow, reviewers, seen);
    }

    /**
     * The version that clients are told. It is no version of the key, so nobody can take it for one: whoever publishes
     * on condition of it is refused.
     */
    public int version() {
        return DeliveryAck.Refusal.versionByGray(number);
    }

    /** What clients are told who get this value. */
    public KeyChange change(Item item) {
        Revision.Kind kind = item.value() == null ? Revision.Kind.DELETE : Revision.Kind.PUT;
        return new KeyChange(item.key(), new Revision(version(), kind, author, comment, timeMs, zxid, 0), item.value());
    }
}
