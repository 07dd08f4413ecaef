package io.latchkey.server.http.config;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.delivery.HeldKeys;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What an HTTP subscriber has received. Clients treat the encoded form as opaque, and any server can resume from it.
 *
 * @param zxid the transaction up to which the client has all changes, or -1 if it has no values
 * @param scope a hash of the gray values and the permissions with which the values were selected
 * @param complete whether the client's values are those of one point in time
 * @param afterKey the last key of a snapshot that has more pages; otherwise empty
 * @param held null if unknown, as in an incomplete cursor or one of an earlier release
 */
record SubscriptionCursor(
        long zxid,
        long scope,
        boolean complete,
        String afterKey,
        @Nullable Held held) {
    static final SubscriptionCursor NONE = new SubscriptionCursor(-1, 0, false, "", null);

    private static final Pattern FORMAT = Pattern.compile(
            "(\\d{1,18})(?:~(\\d{1,18})~([\\w-]{0,8000}))?\\.([0-9a-f]{1,16})\\.([01])\\.(.*)", Pattern.DOTALL);

    /**
     * The origin and the keys of the client's values.
     *
     * @param origin when the namespace's history began, or 0 if it had none. It distinguishes clusters that use the
     *     same zxids
     * @param keys a sample, which protects clients that do not name their keys
     */
    record Held(long origin, HeldKeys keys) {}

    /** Treats a cursor in an unknown format, for example of a later release, as absent. */
    static SubscriptionCursor decode(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            return NONE;
        }
        String keys = parts.group(3);
        if (keys != null && keys.length() % 4 == 1) { // No Base64 text has such a length.
            return NONE;
        }
        return new SubscriptionCursor(
                Long.parseLong(parts.group(1)),
                Long.parseUnsignedLong(parts.group(4), 16),
                parts.group(5).equals("1"),
                parts.group(6),
                keys == null ? null : new Held(Long.parseLong(parts.group(2)), decodeKeys(keys)));
    }

    private static HeldKeys decodeKeys(String base64) {
        return HeldKeys.of(new String(Base64.getUrlDecoder().decode(base64), StandardCharsets.UTF_8)
                .lines()
                .filter(key -> !key.isEmpty() && ZPath.problem("/" + key) == null)
                .toList());
    }

    HeldKeys heldKeys() {
        return held == null ? HeldKeys.NONE : held.keys();
    }

    SubscriptionCursor with(Held now) {
        return new SubscriptionCursor(zxid, scope, complete, afterKey, now);
    }

    String encode() {
        byte[] keys = String.join("\n", heldKeys().names()).getBytes(StandardCharsets.UTF_8);
        String extension = held == null
                ? ""
                : "~" + held.origin() + "~"
                        + Base64.getUrlEncoder().withoutPadding().encodeToString(keys);
        return zxid + extension + "." + Long.toHexString(scope) + "." + (complete ? 1 : 0) + "." + afterKey;
    }
}
