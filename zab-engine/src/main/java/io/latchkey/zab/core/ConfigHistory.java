package io.latchkey.zab.core;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ordered configurations in a history. A server uses the latest one, committed or not, which is what guarantees
 * that any two quorums intersect.
 */
final class ConfigHistory {
    private record Entry(long zxid, QuorumConfig config) {}

    private final QuorumConfig initial;
    private final ArrayList<Entry> entries = new ArrayList<>(); // Ordered by zxid.
    private QuorumConfig base; // In effect before the first entry.

    /**
     * @param initial the startup configuration, used until the history overrides it
     * @param ofSnapshot the configuration as of the snapshot that the history starts from, or null if it never changed
     */
    ConfigHistory(QuorumConfig initial, @Nullable QuorumConfig ofSnapshot) {
        this.initial = initial;
        base = ofSnapshot == null ? initial : ofSnapshot;
    }

    QuorumConfig latest() {
        return entries.isEmpty() ? base : entries.getLast().config;
    }

    boolean isLatestCommitted(long committed) {
        return entries.isEmpty() || entries.getLast().zxid <= committed;
    }

    /** Returns the last committed configuration and all later ones. Any of them may end up in effect. */
    List<QuorumConfig> possible(long committed) {
        List<QuorumConfig> possible = new ArrayList<>();
        possible.add(base);
        for (Entry e : entries) {
            if (e.zxid <= committed) {
                possible.clear();
            }
            possible.add(e.config);
        }
        return possible;
    }

    void add(Proposal p) {
        QuorumConfig config = p.config();
        if (config != null) {
            entries.add(new Entry(p.zxid(), config));
        }
    }

    void truncateAfter(long zxid) {
        entries.removeIf(e -> e.zxid > zxid);
    }

    /** Discards the entries up to {@code zxid}. */
    void dropUpTo(long zxid) {
        while (!entries.isEmpty() && entries.get(0).zxid <= zxid) {
            base = entries.remove(0).config;
        }
    }

    void reset(@Nullable QuorumConfig config) {
        entries.clear();
        base = config == null ? initial : config;
    }
}
