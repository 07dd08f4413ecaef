package io.latchkey.server.config.history;

import io.latchkey.server.config.NamespaceSettings;
import java.util.concurrent.TimeUnit;

/**
 * History retention limits. The oldest data is evicted first.
 *
 * @param revisions the number of revisions per key, at least 1
 * @param bytes the total size of a key's revisions; the latest is retained even if it is larger
 * @param deletedKeys the number of deleted keys per namespace that retain their history, at least 1. The earliest
 *     deletion is evicted first, and that key restarts at version 1 if it is re-created
 * @param ageMs how long a revision is retained after it is superseded, or 0 for no limit
 */
public record HistoryLimits(int revisions, long bytes, int deletedKeys, long ageMs) {
    public static final HistoryLimits DEFAULT = new HistoryLimits(100, 16_000_000, 10_000);

    public HistoryLimits {
        if (revisions < 1 || bytes < 1 || deletedKeys < 1) {
            throw new IllegalArgumentException("history limits must be at least 1");
        }
    }

    /** Creates limits without a maximum age. */
    public HistoryLimits(int revisions, long bytes, int deletedKeys) {
        this(revisions, bytes, deletedKeys, 0);
    }

    /** Returns these limits with a namespace's overrides applied. */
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
