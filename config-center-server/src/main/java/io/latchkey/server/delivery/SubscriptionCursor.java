package io.latchkey.server.delivery;

import io.latchkey.protocol.Sha256;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.ZNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a subscriber has received, over HTTP or the client port. Clients treat the encoded form as opaque, and
 * any server can resume from it.
 *
 * @param zxid the transaction up to which the client has all changes, or -1 if it has no values
 * @param scope a hash of the gray values and the permissions with which the values were selected
 * @param complete whether the client's values are those of one point in time
 * @param afterKey the last key of a snapshot that has more pages; otherwise empty
 * @param held null if unknown, as in an incomplete HTTP cursor
 */
public record SubscriptionCursor(
        long zxid,
        long scope,
        boolean complete,
        String afterKey,
        @Nullable Held held) {
    public static final SubscriptionCursor NONE = new SubscriptionCursor(-1, 0, false, "", null);

    private static final Pattern FORMAT = Pattern.compile(
            "(\\d{1,18})(?:~(\\d{1,18})~([\\w-]{0,8000}))?\\.([0-9a-f]{1,16})\\.([01])\\.(.*)", Pattern.DOTALL);

    /** Encoded among the keys as an invalid name. */
    private static final Pattern RELEASE_TIME = Pattern.compile("/(\\d{1,18})");

    /**
     * The origin and the keys of the client's values.
     *
     * @param origin when the namespace's history began, or 0 if it had none. It distinguishes clusters that use the
     *     same zxids
     * @param releaseMs the time of the last release up to the cursor, or 0 if unknown. It distinguishes clusters that
     *     started from copies of one data directory
     * @param keys a sample, which protects clients that do not name their keys
     */
    public record Held(long origin, long releaseMs, HeldKeys keys) {
        /** Describes values that are current up to a transaction of this tree. */
        public static Held at(DataTree tree, String namespace, long zxid, HeldKeys keys) {
            ZNode history = tree.node(ConfigKey.historyPath(namespace));
            return new Held(
                    history == null || history.czxid() > zxid ? 0 : history.ctime(),
                    ReleaseStore.of(tree, namespace).newestMsAt(zxid),
                    keys);
        }

        private boolean hasSameHistory(Held other) {
            return origin == other.origin && (releaseMs == other.releaseMs || releaseMs == 0 || other.releaseMs == 0);
        }
    }

    /**
     * Returns a hash that changes when the subscriber's values can change without a release. It also changes whenever
     * one of its gray releases is rewritten, which is how a rollout requests a new acknowledgment.
     *
     * @param permissions empty if the subscriber may read all of its keys
     */
    public static long scopeOf(ConfigSubscriber subscriber, Map<String, KeyChange> gray, String permissions) {
        StringBuilder text = new StringBuilder(subscriber.namespace() + "/" + subscriber.prefix());
        new TreeMap<>(gray)
                .forEach((key, change) -> text.append('\0')
                        .append(key)
                        .append('\0')
                        .append(change.revision().version())
                        .append('\0')
                        .append(change.revision().zxid()));
        return ByteBuffer.wrap(Sha256.of(text + permissions)).getLong();
    }

    /**
     * Returns whether the published changes after this cursor bring the client up to date. Otherwise it needs a full
     * snapshot. This is the resume rule of both transports.
     *
     * @param currentScope the result of {@link #scopeOf} at this tree
     */
    public boolean canResume(DataTree tree, String namespace, long currentScope) {
        return zxid >= 0
                && zxid <= tree.zxid()
                && scope == currentScope
                && !RestoreMarker.invalidatesCache(tree, zxid)
                && (held == null || held.hasSameHistory(Held.at(tree, namespace, zxid, HeldKeys.NONE)));
    }

    /**
     * Returns whether the client has received values of this namespace. Only a reader learns the origin, so someone who
     * never had access cannot pose as an instance that has lost it.
     */
    public boolean provesEarlierRead(DataTree tree, String namespace) {
        ZNode history = tree.node(ConfigKey.historyPath(namespace));
        return held != null && history != null && held.origin() == history.ctime();
    }

    /** Treats a cursor in an unknown format, for example of a later release, as absent. */
    public static SubscriptionCursor decode(String text) {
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
                keys == null ? null : decodeHeld(Long.parseLong(parts.group(2)), keys));
    }

    private static Held decodeHeld(long origin, String base64) {
        String text = new String(Base64.getUrlDecoder().decode(base64), StandardCharsets.UTF_8);
        Matcher time = RELEASE_TIME.matcher(text);
        List<String> keys = text.lines()
                .filter(key -> !key.isEmpty() && ZPath.problem("/" + key) == null)
                .toList();
        return new Held(origin, time.lookingAt() ? Long.parseLong(time.group(1)) : 0, HeldKeys.of(keys));
    }

    public HeldKeys heldKeys() {
        return held == null ? HeldKeys.NONE : held.keys();
    }

    public SubscriptionCursor with(Held now) {
        return new SubscriptionCursor(zxid, scope, complete, afterKey, now);
    }

    public String encode() {
        String extension = "";
        if (held != null) {
            String lines = "/" + held.releaseMs() + "\n"
                    + String.join("\n", held.keys().names());
            extension = "~" + held.origin() + "~"
                    + Base64.getUrlEncoder().withoutPadding().encodeToString(lines.getBytes(StandardCharsets.UTF_8));
        }
        return zxid + extension + "." + Long.toHexString(scope) + "." + (complete ? 1 : 0) + "." + afterKey;
    }
}
