package io.latchkey.server.config.release;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.Revision;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A namespace at a point in time, reconstructed from its revisions, including those that predate releases. It never
 * guesses: a state that the history no longer covers is rejected. Thread-safe.
 */
public final class PointInTimeView {
    private final ConfigTree config;
    private final String namespace;
    private final long zxid;
    private final long timeMs;
    /** Whether keys may have existed at that time whose history has been evicted. */
    private final boolean historyIncomplete;

    private PointInTimeView(ConfigTree config, String namespace, long zxid, long timeMs, long surelyPast) {
        this.config = config;
        this.namespace = namespace;
        this.zxid = zxid;
        this.timeMs = timeMs;
        this.historyIncomplete = surelyPast < config.prunedUpTo(namespace);
    }

    /** @throws ConfigWriteException if the moment is in the future or can no longer be resolved */
    public static PointInTimeView of(ConfigTree config, String namespace, PointInTime moment) {
        ReleaseStore releases = ReleaseStore.of(config.tree(), namespace);
        return switch (moment) {
            case PointInTime.AtZxid(long zxid) -> {
                if (zxid > config.tree().zxid()) {
                    throw new ConfigWriteException(
                            ConfigFailureReason.NO_SUCH_VERSION, "transaction " + zxid + " does not exist yet");
                }
                yield new PointInTimeView(config, namespace, zxid, Long.MAX_VALUE, zxid);
            }
            case PointInTime.AtTime(long timeMs) -> {
                Release last = releases.get(releases.at(timeMs));
                ZNode history = config.tree().node(ConfigKey.historyPath(namespace));
                long begun = history != null && history.ctime() <= timeMs ? history.czxid() : 0;
                yield new PointInTimeView(
                        config, namespace, Long.MAX_VALUE, timeMs, last == null ? begun : last.zxid());
            }
            case PointInTime.AtRelease(int number) -> {
                long zxid = find(releases, namespace, number).zxid();
                yield new PointInTimeView(config, namespace, zxid, Long.MAX_VALUE, zxid);
            }
        };
    }

    /** @throws ConfigWriteException if the release never existed or is no longer retained */
    public static Release find(ReleaseStore releases, String namespace, int number) {
        Release release = releases.get(number);
        if (release != null) {
            return release;
        } else if (number < 1 || number > releases.newest()) {
            throw new ConfigWriteException(
                    ConfigFailureReason.NO_SUCH_VERSION,
                    "release " + number + " of namespace '" + namespace + "' does not exist; the latest is "
                            + releases.newest());
        }
        throw new ConfigWriteException(
                ConfigFailureReason.HISTORY_GONE,
                "release " + number + " of namespace '" + namespace + "' is no longer retained; the oldest is "
                        + releases.oldest());
    }

    /**
     * Returns a key as it was at that time.
     *
     * @return null if it did not exist
     * @throws ConfigWriteException if its state is no longer known
     */
    public @Nullable ConfigKeyEntry get(ConfigKey key) {
        int version = versionOf(key);
        if (version == NOW) {
            return config.get(key);
        }
        KeyChange stored = version == ABSENT ? null : config.revision(key, version);
        byte[] value = stored == null ? null : stored.value();
        return stored == null || value == null ? null : new ConfigKeyEntry(key, value, stored.revision());
    }

    /**
     * Returns the keys that have been deleted since. Together with the current keys, they include all that existed at that
     * time. Long names of deleted keys are not retained; see {@link HistoryKeyEncoder#keyOf}.
     *
     * @throws ConfigWriteException if there may have been other keys
     */
    public List<String> deletedSince() {
        if (historyIncomplete) {
            throw historyEvicted(KeyedMessage.of("the retained deletions"));
        }
        return ConfigTree.children(config.tree().node(HistoryLayout.deletedPath(namespace)))
                .filter(entry -> !includes(entry.czxid(), entry.ctime()))
                .map(entry -> new String(Objects.requireNonNull(entry.data()), StandardCharsets.UTF_8))
                .map(versionAndName -> HistoryKeyEncoder.keyOf(versionAndName.split(" ", 2)[1]))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns whether the transaction with this zxid and timestamp had been committed at that point. */
    public boolean includes(long txnZxid, long txnTimeMs) {
        return txnZxid <= zxid && txnTimeMs <= timeMs;
    }

    private static final int ABSENT = -1;
    /** Marks a key whose current value has no revision and already existed at that time. */
    private static final int NOW = -2;

    /** Returns the key's latest version at that time. */
    private int versionOf(ConfigKey key) {
        ZNode history = config.tree().node(key.historyPath());
        if (history == null) {
            return unrecorded(key);
        }
        int oldest = config.oldestVersion(key);
        int from = oldest;
        int to = config.version(key) + 1;
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (isPast(key, history, middle)) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        if (from > oldest) {
            return from - 1;
        } else if (oldest != 1 || historyIncomplete) {
            throw historyEvicted(KeyedMessage.EMPTY.about(
                    key.key(),
                    "version " + oldest + " of key '" + key.key() + "'",
                    "a later version of a key that you cannot read"));
        }
        return ABSENT;
    }

    private boolean isPast(ConfigKey key, ZNode history, int version) {
        if (version == 0) { // Its znode was created after the value.
            Revision revision = config.revisionMetadata(key, 0);
            return revision != null && revision.zxid() <= zxid && revision.timeMs() <= timeMs;
        }
        ZNode revision = history.child(Integer.toString(version));
        return revision != null && revision.czxid() <= zxid && revision.ctime() <= timeMs;
    }

    private int unrecorded(ConfigKey key) {
        ZNode node = config.tree().node(key.path());
        if (node == null || node.data() == null) {
            if (historyIncomplete) {
                throw historyEvicted(KeyedMessage.of("the retained deletions"));
            }
            return ABSENT;
        } else if (node.mzxid() <= zxid && node.mtime() <= timeMs) {
            return NOW;
        }
        throw historyEvicted(KeyedMessage.of("the current value of ").key(key.key()));
    }

    private ConfigWriteException historyEvicted(KeyedMessage since) {
        return new ConfigWriteException(
                ConfigFailureReason.HISTORY_GONE,
                KeyedMessage.of("the history of namespace '" + namespace
                                + "' does not cover that point in time; it starts with ")
                        .append(since));
    }
}
