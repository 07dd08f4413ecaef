package io.latchkey.protocol;

import java.util.Collection;
import java.util.stream.Collectors;

/** Describes the keys that a subscriber holds and the cluster has lost, in the same words on servers and clients. */
public final class LostKeys {
    private static final int SHOWN_MAX = 5;

    /** The number of lost keys that a server reports. The last one only shows that there are more. */
    public static final int REPORTED_MAX = SHOWN_MAX + 1;

    private LostKeys() {}

    /**
     * Returns the problem and its repair.
     *
     * @param prefix the namespace or key prefix, to which the keys are relative
     * @param keys empty if they are unknown
     */
    public static String describe(String prefix, Collection<String> keys) {
        String names = keys.stream()
                .limit(SHOWN_MAX)
                .map(key -> "'" + (key.isEmpty() ? prefix : prefix + "/" + key) + "'")
                .collect(Collectors.joining(", "));
        if (keys.size() == 1) {
            return "the cluster has lost data: key " + names
                    + " is missing but was not deleted; restore a backup or publish it again";
        }
        String subject =
                keys.isEmpty() ? "of '" + prefix + "'" : names + (keys.size() > SHOWN_MAX ? " and others" : "");
        return "the cluster has lost data: keys " + subject
                + " are missing but were not deleted; restore a backup or publish them again";
    }
}
