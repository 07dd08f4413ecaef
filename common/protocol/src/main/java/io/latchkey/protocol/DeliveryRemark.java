package io.latchkey.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A remark in a delivery receipt about a value that the client has not rejected.
 *
 * <p>Notes travel in the receipt's list of rejected values as (key, version, reason). A server that predates notes
 * treats every entry whose version matches the key's version as a rejection, so a note carries a masked version that
 * never matches. Such a server ignores the note and still forwards it to its peers.
 */
public enum DeliveryRemark {
    /** The value is bound, but the application may still use something built from the previous value. */
    UNCONFIRMED("unconfirmed: "),
    /** Nothing in the application has read the value. */
    UNREAD("unread: "),
    /** The process is about to exit because its pool replaces it on schedule. The key and version are arbitrary. */
    RECYCLED("recycled: "),
    /** Added by the server: the cluster has lost the key, so the client receives no values. The version is 0. */
    LOST("lost: ");

    private static final int MASK = 1 << 30;

    private final String prefix;

    DeliveryRemark(String prefix) {
        this.prefix = prefix;
    }

    /** Converts a key version to the version of a note, and back. */
    public static int mask(int version) {
        return version ^ MASK;
    }

    /** Returns the kind of note in a receipt entry, or null if the entry is a rejection. */
    public static @Nullable DeliveryRemark of(int version, String reason) {
        if (version >= MASK || version < -MASK) {
            for (DeliveryRemark note : values()) {
                if (reason.startsWith(note.prefix)) {
                    return note;
                }
            }
        }
        return null;
    }

    /** Returns the reason as it is sent. */
    public String encode(String text) {
        return prefix + text;
    }

    /** Returns the text of a reason that {@link #of} has classified as this kind. */
    public String decode(String reason) {
        return reason.substring(prefix.length());
    }
}
