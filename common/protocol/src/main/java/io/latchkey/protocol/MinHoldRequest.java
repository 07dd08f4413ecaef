package io.latchkey.protocol;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A holder's request to start or change its minimum hold. It is sent as {@code setACL} on the granted queue entry, with
 * one ID of the {@link #SCHEME}. Servers that cannot enforce it, including ZooKeeper, reject that scheme.
 *
 * @param ms the minimum hold in milliseconds, measured from the first request for the entry
 * @param key a random secret, with which the holder can change the duration even after its session has ended
 */
public record MinHoldRequest(long ms, String key) {
    public static final String SCHEME = "latchkey-min-hold";

    /** The maximum, 3650 days. */
    public static final long MS_MAX = 3650 * 86_400_000L;

    /** The {@link LockDelay} in the name of an entry that has a minimum hold and no lock-delay. */
    public static final int NOMINAL_DELAY_MS = 1;

    private static final Pattern ID = Pattern.compile("([0-9]{1,12}):(.{1,64})");

    /** Parses an {@link #id}, or returns null if it is invalid. */
    public static @Nullable MinHoldRequest parse(String id) {
        Matcher parts = ID.matcher(id);
        long ms = parts.matches() ? Long.parseLong(parts.group(1)) : Long.MAX_VALUE;
        return ms <= MS_MAX ? new MinHoldRequest(ms, parts.group(2)) : null;
    }

    public String id() {
        return ms + ":" + key;
    }

    /** Returns the hash that the servers store instead of the key, because other clients can read it. */
    public String keyHash() {
        return HexFormat.of().formatHex(Sha256.of(key), 0, 16);
    }
}
