package io.latchkey.zab.storage;

import io.latchkey.zab.core.Zxid;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a server knows about the committed history, including the part that its journal no longer contains.
 *
 * @param zxid the history is committed up to here
 * @param gaps the latest changes of the epoch. Each key is a committed zxid, and no zxid between it and its value is
 *     part of the history
 */
public record KnownCommits(long zxid, NavigableMap<Long, Long> gaps) {
    public static final KnownCommits NONE = new KnownCommits(Zxid.NONE, new TreeMap<>());

    /** As many as fit in a {@link CommitFile}. */
    static final int GAPS_MAX = 250;

    public KnownCommits {
        NavigableMap<Long, Long> latest = new TreeMap<>(gaps);
        while (latest.size() > GAPS_MAX) {
            latest.pollFirstEntry();
        }
        gaps = Collections.unmodifiableNavigableMap(latest);
    }

    public KnownCommits upTo(long committed) {
        return committed <= zxid ? this : new KnownCommits(committed, gaps);
    }

    /** Adds the fact that the history has nothing between {@code last} and the start of the epoch. */
    public KnownCommits withEpochAfter(long last, long epoch) {
        return Zxid.epoch(last) >= epoch ? this : withGaps(Map.of(last, Zxid.of(epoch, 0)));
    }

    /** Adds gaps of the same history. */
    public KnownCommits withGaps(Map<Long, Long> more) {
        NavigableMap<Long, Long> all = new TreeMap<>(gaps);
        more.forEach((last, next) -> all.merge(last, next, Math::max));
        return new KnownCommits(zxid, all);
    }

    /** Returns the latest zxid that is committed here and that the other history skips, or {@link Zxid#NONE}. */
    public long missingFrom(KnownCommits other) {
        return Stream.concat(Stream.of(zxid), gaps.descendingKeySet().stream())
                .filter(other::skips)
                .findFirst()
                .orElse(Zxid.NONE);
    }

    private boolean skips(long candidate) {
        Map.Entry<Long, Long> gap = gaps.lowerEntry(candidate);
        return gap != null && candidate < gap.getValue();
    }

    /** Returns the zxid, followed by both ends of each gap. */
    public long[] toNumbers() {
        LongStream ends = gaps.entrySet().stream().flatMapToLong(gap -> LongStream.of(gap.getKey(), gap.getValue()));
        return LongStream.concat(LongStream.of(zxid), ends).toArray();
    }

    /** @param numbers the result of {@link #toNumbers}, whose length is odd */
    public static KnownCommits of(long[] numbers) {
        NavigableMap<Long, Long> gaps = new TreeMap<>();
        for (int i = 1; i < numbers.length; i += 2) {
            gaps.put(numbers[i], numbers[i + 1]);
        }
        return new KnownCommits(numbers[0], gaps);
    }
}
