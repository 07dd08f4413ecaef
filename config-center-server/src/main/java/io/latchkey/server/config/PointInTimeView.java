package io.latchkey.server.config;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.server.config.ConfigWriteException.Why;
import io.latchkey.zab.tree.ZNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A namespace as it was at a moment, according to its revisions: those that it had before there were releases count as
 * well. Never guesses: what the history no longer tells is refused. Any thread.
 */
public final class PointInTimeView {
    private final ConfigTree center;
    private final String namespace;
    private final long zxid;
    private final long timeMs;
    /** Whether keys may have existed then of which there is no history any more. */
    private final boolean forgetful;

    private PointInTimeView(ConfigTree center, String namespace, long zxid, long timeMs, long surelyPast) {
        this.center = center;
        this.namespace = namespace;
        this.zxid = zxid;
        this.timeMs = timeMs;
        this.forgetful = surelyPast < center.forgottenUpTo(namespace);
    }

    /** @throws ConfigWriteException if there was no such moment yet, or it is not known any more when it was */
    public static PointInTimeView of(ConfigTree center, String namespace, Moment moment) {
        ReleaseStore releases = ReleaseStore.of(center.tree(), namespace);
        if (moment instanceof Moment.AtZxid at) {
            if (at.zxid() > center.tree().zxid()) {
                throw new ConfigWriteException(Why.NO_SUCH_VERSION, "transaction " + at.zxid() + " does not exist yet");
            }
            return new PointInTimeView(center, namespace, at.zxid(), Long.MAX_VALUE, at.zxid());
        } else if (moment instanceof Moment.AtTime at) {
            Release last = releases.get(releases.at(at.timeMs()));
            return new PointInTimeView(center, namespace, Long.MAX_VALUE, at.timeMs(), last == null ? 0 : last.zxid());
        }
        Release release = find(releases, namespace, ((Moment.AtRelease) moment).number());
        return new PointInTimeView(center, namespace, release.zxid(), Long.MAX_VALUE, release.zxid());
    }

    /** @throws ConfigWriteException if it never existed, or is not kept any more */
    public static Release find(ReleaseStore releases, String namespace, int number) {
        Release release = releases.get(number);
        if (release != null) {
            return release;
        } else if (number < 1 || number > releases.newest()) {
            throw new ConfigWriteException(
                    Why.NO_SUCH_VERSION,
                    "release " + number + " of namespace '" + namespace + "' does not exist; the latest is "
                            + releases.newest());
        }
        throw new ConfigWriteException(
                Why.HISTORY_GONE,
                "release " + number + " of namespace '" + namespace + "' is no longer retained; the oldest is "
                        + releases.oldest());
    }

    /**
     * A key as it was then.
     *
     * @return null if it did not exist
     * @throws ConfigWriteException if that is not known any more
     */
    public ConfigTree.@Nullable Entry get(ConfigKey key) {
        int version = versionOf(key);
        if (version == NOW) {
            return center.get(key);
        }
        KeyChange stored = version == ABSENT ? null : center.revision(key, version);
        byte[] value = stored == null ? null : stored.value();
        return stored == null || value == null ? null : new ConfigTree.Entry(key, value, stored.revision());
    }

    /**
     * The keys that existed then, sorted.
     *
     * @throws ConfigWriteException if that is not known any more
     */
    public List<String> keys() {
        return keys((key, refusal) -> {
            throw refusal;
        });
    }

    /**
     * The keys that surely existed then, sorted.
     *
     * @param lost gets each key of which that is not known any more, and why
     * @throws ConfigWriteException if there may have been others
     */
    public List<String> keys(BiConsumer<String, ConfigWriteException> lost) {
        if (forgetful) {
            throw gone("the retained deletions");
        }
        List<String> keys = new ArrayList<>();
        for (String key : known()) {
            ConfigKey at = new ConfigKey(namespace, key);
            int version;
            try {
                version = versionOf(at);
            } catch (ConfigWriteException e) {
                lost.accept(key, e);
                continue;
            }
            Revision revision = version == ABSENT || version == NOW ? null : center.revisionAlone(at, version);
            if (version == NOW || (revision != null && revision.hasValue())) {
                keys.add(key);
            }
        }
        keys.sort(null);
        return keys;
    }

    /** All keys that there are or were. Long names of deleted keys are not kept, see {@link HistoryKeyEncoder#keyOf}. */
    private Set<String> known() {
        Set<String> known = new HashSet<>(KeyIndex.all(center, namespace));
        ZNode histories = center.tree().node(ConfigKey.historyPath(namespace));
        for (String name : histories == null ? List.<String>of() : histories.childNames()) {
            String key = HistoryKeyEncoder.keyOf(name);
            if (key != null) {
                known.add(key);
            }
        }
        return known;
    }

    private static final int ABSENT = -1;
    /** It has a value without any revision, and had it then. */
    private static final int NOW = -2;

    /** The version that was the newest then. */
    private int versionOf(ConfigKey key) {
        ZNode history = center.tree().node(key.historyPath());
        if (history == null) {
            return unrecorded(key);
        }
        int oldest = center.oldestVersion(key);
        int from = oldest;
        int to = center.version(key) + 1;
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
        } else if (oldest != 1 || forgetful) {
            throw gone("version " + oldest + " of key '" + key.key() + "'");
        }
        return ABSENT;
    }

    private boolean isPast(ConfigKey key, ZNode history, int version) {
        if (version == 0) { // its node was made later than the value
            Revision revision = center.revisionAlone(key, 0);
            return revision != null && revision.zxid() <= zxid && revision.timeMs() <= timeMs;
        }
        ZNode revision = history.child(Integer.toString(version));
        return revision != null && revision.czxid() <= zxid && revision.ctime() <= timeMs;
    }

    private int unrecorded(ConfigKey key) {
        ZNode node = center.tree().node(key.path());
        if (node == null || node.data() == null) {
            if (forgetful) {
                throw gone("the retained deletions");
            }
            return ABSENT;
        } else if (node.mzxid() <= zxid && node.mtime() <= timeMs) {
            return NOW;
        }
        throw gone("the current value of key '" + key.key() + "'");
    }

    private ConfigWriteException gone(String since) {
        return new ConfigWriteException(
                Why.HISTORY_GONE,
                "the history of namespace '" + namespace + "' does not cover that point in time; it starts with "
                        + since);
    }

    /** A moment in the past of a namespace, as people name it: by a release, a transaction, or the time. */
    public sealed interface Moment {
        /** As it was just after that release. */
        record AtRelease(int number) implements Moment {}

        /** As it was just after that transaction. */
        record AtZxid(long zxid) implements Moment {}

        /** As it was at that time by the leader's clock. */
        record AtTime(long timeMs) implements Moment {}

        Pattern NUMBER = Pattern.compile("\\d{1,19}");

        /**
         * Reads a number as a release, a number from 2^32 on as a zxid, since all zxids are that long, and all else as
         * a time of ISO 8601 with its offset.
         *
         * @throws IllegalArgumentException if it is none of these; the message says what is right
         */
        static Moment parse(String text) {
            try {
                if (NUMBER.matcher(text).matches()) {
                    long number = Long.parseLong(text);
                    return number > Integer.MAX_VALUE ? new AtZxid(number) : new AtRelease((int) number);
                }
                return new AtTime(Instant.from(DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(text))
                        .toEpochMilli());
            } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
                throw new IllegalArgumentException(
                        "'" + text + "' must be a release number, a zxid, or a time such as 2026-11-27T18:30:00Z or"
                                + " 2026-11-27T19:30:00+01:00",
                        e);
            }
        }
    }
}
