package io.latchkey.server.replica;

import io.latchkey.protocol.ZPath;
import org.jspecify.annotations.Nullable;

/** The limits on a single znode that ZooKeeper does not have. The leader enforces them, and imports check for them. */
public enum ZnodeLimit {
    PATH_DEPTH("the path depth limit of " + ZPath.DEPTH_MAX + " levels"),
    /** A key's path is repeated in its history, its audit records and the URLs of the HTTP API. */
    KEY_LENGTH("the key length limit of " + ZPath.LENGTH_MAX + " characters for paths under /config"),
    /** A value is stored once per version and pushed to every subscriber. */
    VALUE_SIZE("the value size limit of 1 MiB for znodes under /config");

    /** The most data that a znode can have with the default request size limit. */
    public static final int DEFAULT_DATA_BYTES_MAX = 1 << 20;

    private final String description;

    ZnodeLimit(String description) {
        this.description = description;
    }

    /** Returns the limit that such a znode exceeds, or null. */
    public static @Nullable ZnodeLimit exceededBy(String path, int dataBytes) {
        if (ZPath.isDeeperThan(path, ZPath.DEPTH_MAX)) {
            return PATH_DEPTH;
        } else if (path.length() > ZPath.LENGTH_MAX && (isKey(path) || path.startsWith("/latchkey/"))) {
            return KEY_LENGTH;
        }
        return dataBytes > DEFAULT_DATA_BYTES_MAX && isKey(path) ? VALUE_SIZE : null;
    }

    private static boolean isKey(String path) {
        return path.startsWith("/config/");
    }

    /** Shortens a path for a message. */
    public static String abbreviate(String path) {
        String shown = path.length() <= 120 ? path : path.substring(0, 120) + "... (" + path.length() + " characters)";
        return shown.replaceAll("\\p{Cntrl}", "?");
    }

    /** Returns the limit's name and value, as a noun phrase. */
    public String description() {
        return description;
    }
}
