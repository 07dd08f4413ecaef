package io.latchkey.server.delivery;

import java.util.List;

/**
 * Why a subscriber receives no values: it would treat keys as deleted that no user has deleted.
 *
 * @param isDataLost whether the cluster has no trace of a key that the subscriber holds, or it is {@link #DENIED}
 * @param lostKeys the first of those keys, if they are known
 */
public record Withheld(boolean isDataLost, List<String> lostKeys) {
    /** The subscriber may read nothing, or may not read a key that it holds. */
    public static final Withheld DENIED = new Withheld(false, List.of());

    /** A loss of data that affects a subscriber which has not named its keys. */
    public static final Withheld DATA_LOST = lost(List.of());

    static Withheld lost(List<String> keys) {
        return new Withheld(true, keys);
    }
}
