package io.latchkey.server.http.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an HTTP subscriber has received. Clients treat the encoded form as opaque, and any server can resume from it.
 *
 * @param zxid the transaction up to which the client has all changes, or -1 if it has no values
 * @param scope a hash of the gray values and the permissions with which the values were selected
 * @param complete whether the client's values are those of one point in time
 * @param afterKey the last key of a snapshot that has more pages; otherwise empty
 */
record SubscriptionCursor(long zxid, long scope, boolean complete, String afterKey) {
    static final SubscriptionCursor NONE = new SubscriptionCursor(-1, 0, false, "");

    private static final Pattern FORMAT =
            Pattern.compile("(\\d{1,18})\\.([0-9a-f]{1,16})\\.([01])\\.(.*)", Pattern.DOTALL);

    /** Treats a cursor in an unknown format, for example of a later release, as absent. */
    static SubscriptionCursor decode(String text) {
        Matcher parts = FORMAT.matcher(text);
        return parts.matches()
                ? new SubscriptionCursor(
                        Long.parseLong(parts.group(1)),
                        Long.parseUnsignedLong(parts.group(2), 16),
                        parts.group(3).equals("1"),
                        parts.group(4))
                : NONE;
    }

    String encode() {
        return zxid + "." + Long.toHexString(scope) + "." + (complete ? 1 : 0) + "." + afterKey;
    }
}
