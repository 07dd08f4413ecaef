package io.latchkey.server.config;

import java.util.concurrent.TimeUnit;

/**
 * How much of the history is kept. The oldest parts are removed first.
 *
 * @param revisions of each key, at least 1
 * @param bytes of all revisions of a key together; the newest is kept even if it is longer than this
 * @param deletedKeys how many deleted keys of each namespace keep their revisions; at least 1. If there are more, the
 *                    history of the key that was deleted first is removed. If that key is made again, its versions
 *                    start at 1
 * @param ageMs for how long a revision is kept after the next one came; 0 for ever
 */
public record HistoryLimits(int revisions, long bytes, int deletedKeys, long ageMs) {
    public static final HistoryLimits DEFAULT = new HistoryLimits(100, 16_000_000, 10_000);

    public HistoryLimits {
        if (revisions < 1 || bytes < 1 || deletedKeys < 1) {
            throw new IllegalArgumentException("history limits must be at least 1");
        }
    }

    /** Whatever their age. */
    public HistoryLimits(int revisions, long bytes, int deletedKeys) {
        this(revisions, bytes, deletedKeys, 0);
    }

    /** As the people of a namespace want it. */
    HistoryLimits with(NamespaceSettings settings) {
        return settings.revisions() == 0 && settings.revisionDays() == 0
                ? this
                : new HistoryLimits(
                        settings.revisions() == 0 ? revisions : settings.revisions(),
                        bytes,
                        deletedKeys,
                        TimeUnit.DAYS.toMillis(settings.revisionDays()));
    }
}
