package io.latchkey.protocol;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a client reports about one value when it acknowledges a delivery.
 *
 * <p>The client port, the HTTP API and the gossip between servers all carry a remark as a key, {@link #encodedVersion}
 * and {@link #encodedReason}. The kind has no field there: it is a prefix of the reason, and the kinds that leave the
 * value in use also flip a bit of the version. Only this class depends on that encoding.
 *
 * @param key the key, relative to its namespace
 * @param version the value's version, a {@link #grayVersion}, or {@link #GONE} if the key was deleted
 * @param reason the text for publishers. It is amended if it would otherwise be decoded as another kind
 */
public record DeliveryRemark(String key, int version, Kind kind, String reason) {
    public static final int GONE = -1;

    private static final int MASK = 1 << 30;

    /** The meaning of a remark, most severe first. */
    public enum Kind {
        /** The application rejects the value. */
        REFUSED("", false),
        /** The value takes effect after a restart. */
        RESTART("needs a restart", false),
        /** Another configuration source takes precedence. */
        OVERRIDDEN("overridden by ", false),
        /** The value is bound, but the application may still use something built from the previous value. */
        UNCONFIRMED("unconfirmed: ", true),
        /** Nothing in the application has read the value. */
        UNREAD("unread: ", true),
        /** Sent by earlier Python and Node.js clients before a clean exit, and ignored. The key and version are arbitrary. */
        RECYCLED("recycled: ", true),
        /** Added by the server: the cluster has lost the key, so the client receives no values. The version is 0. */
        LOST("lost: ", true);

        private final String prefix;
        private final boolean masked;

        Kind(String prefix, boolean masked) {
            this.prefix = prefix;
            this.masked = masked;
        }

        /** Returns whether the application does not use the value as published. */
        public boolean isUnused() {
            return !masked;
        }

        /** Returns the reason that publishers see, such as {@code overridden by the command line}. Idempotent. */
        public String describe(String cause) {
            return masked || cause.startsWith(prefix) ? cause : prefix + (this == RESTART ? ": " : "") + cause;
        }
    }

    public DeliveryRemark {
        reason =
                kind == Kind.REFUSED && kindOf(version, reason) != kind ? "rejected: " + reason : kind.describe(reason);
    }

    /** Decodes a received remark. A reason without a known prefix is a rejection. */
    public static DeliveryRemark decode(String key, int encodedVersion, String encodedReason) {
        Kind kind = kindOf(encodedVersion, encodedReason);
        return kind.masked
                ? new DeliveryRemark(key, encodedVersion ^ MASK, kind, encodedReason.substring(kind.prefix.length()))
                : new DeliveryRemark(key, encodedVersion, kind, encodedReason);
    }

    private static Kind kindOf(int encodedVersion, String encodedReason) {
        boolean masked = encodedVersion >= MASK || encodedVersion < -MASK;
        for (Kind kind : Kind.values()) {
            if (kind != Kind.REFUSED && (masked || !kind.masked) && encodedReason.startsWith(kind.prefix)) {
                return kind;
            }
        }
        return Kind.REFUSED;
    }

    /** Returns the version as it is sent. */
    public int encodedVersion() {
        return kind.masked ? version ^ MASK : version;
    }

    /** Returns the reason as it is sent. Its first 40 characters determine the kind. */
    public String encodedReason() {
        return kind.masked ? kind.prefix + reason : reason;
    }

    /** Returns a subscriber's own remarks, preceded by a {@link Kind#LOST} for each of the keys. */
    public static List<DeliveryRemark> withLost(List<String> keys, List<DeliveryRemark> own) {
        return keys.isEmpty()
                ? own
                : Stream.concat(
                                keys.stream()
                                        .map(key -> new DeliveryRemark(key, 0, Kind.LOST, "missing but not deleted")),
                                own.stream())
                        .toList();
    }

    /** Returns the version reported for a gray value, which no real key has. */
    public static int grayVersion(int release) {
        return -1 - release;
    }

    /** Returns whether this refers to the change that set or deleted the key at that version. */
    public boolean refersTo(int changed) {
        return version == GONE || version == changed;
    }

    public boolean isGray() {
        return version < GONE;
    }

    /** Returns whether this remark has no effect on the delivery status or on a rollout. */
    public boolean isWarning() {
        return kind == Kind.UNREAD;
    }
}
