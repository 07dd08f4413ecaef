package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import java.util.List;
import java.util.stream.Stream;

/**
 * A value that the application does not use as published, or a {@link DeliveryRemark}.
 *
 * @param key the key, relative to its namespace
 * @param version the value's version, or {@link #GONE} if a required key was deleted
 * @param reason the reason, whose prefix encodes its type so that earlier servers and clients pass it on unchanged
 */
public record RejectedValue(String key, int version, String reason) {
    public static final int GONE = -1;

    private static final String OVERRIDDEN = "overridden by ";
    private static final String RESTART = "needs a restart";
    private static final String LOST = DeliveryRemark.LOST.encode("missing but not deleted");

    /** Returns a subscriber's own entries, preceded by a {@link DeliveryRemark#LOST} for each of the keys. */
    public static List<RejectedValue> withLost(List<String> keys, List<RejectedValue> own) {
        return keys.isEmpty()
                ? own
                : Stream.concat(
                                keys.stream().map(key -> new RejectedValue(key, DeliveryRemark.mask(0), LOST)),
                                own.stream())
                        .toList();
    }

    /** Returns whether this refers to the change that set or deleted the key at that version. */
    boolean refersTo(int changed) {
        return version == GONE || version == changed;
    }

    /** Returns the version reported for a gray value, which no real key has. */
    public static int grayVersion(int release) {
        return -1 - release;
    }

    boolean isGray() {
        return (DeliveryRemark.of(version, reason) == null ? version : DeliveryRemark.mask(version)) < GONE;
    }

    /** Returns whether this entry has no effect on the delivery status or on a rollout. */
    boolean isWarning() {
        return DeliveryRemark.of(version, reason) == DeliveryRemark.UNREAD;
    }

    /** Returns the status that the reason stands for. */
    public DeliveryState state() {
        return reason.startsWith(OVERRIDDEN)
                ? DeliveryState.OVERRIDDEN
                : reason.startsWith(RESTART) ? DeliveryState.RESTART : DeliveryState.REFUSED;
    }
}
