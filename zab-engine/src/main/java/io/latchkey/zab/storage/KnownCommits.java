package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * What a server knows about the committed history, including the part that its journal no longer contains.
 *
 * @param zxid the history is committed up to here
 * @param gaps the latest changes of the epoch. Each key is a committed zxid, and no zxid between it and its value is
 *     part of the history
 * @param firsts the zxid and the checksum of the first transaction of each of the latest epochs
 */
public record KnownCommits(long zxid, NavigableMap<Long, Long> gaps, NavigableMap<Long, Long> firsts) {
    public static final KnownCommits NONE = new KnownCommits(Zxid.NONE, new TreeMap<>(), new TreeMap<>());

    /** As many as fit in a {@link CommitFile}. */
    static final int EPOCHS_MAX = 125;

    public KnownCommits {
        gaps = latest(gaps);
        firsts = latest(firsts);
    }

    private static NavigableMap<Long, Long> latest(NavigableMap<Long, Long> all) {
        NavigableMap<Long, Long> latest = new TreeMap<>(all);
        while (latest.size() > EPOCHS_MAX) {
            latest.pollFirstEntry();
        }
        return Collections.unmodifiableNavigableMap(latest);
    }

    public KnownCommits upTo(long committed) {
        return committed <= zxid ? this : new KnownCommits(committed, gaps, firsts);
    }

    /** Adds the fact that the history has nothing between {@code last} and the start of the epoch. */
    public KnownCommits withEpochAfter(long last, long epoch) {
        return Zxid.epoch(last) >= epoch ? this : with(Map.of(last, Zxid.of(epoch, 0)), Map.of());
    }

    /** Adds the proposal if it is the first of its epoch. It need not be committed, because a zxid is never reused. */
    public KnownCommits withProposalAfter(long previous, Proposal proposal) {
        if (Zxid.epoch(previous) == Zxid.epoch(proposal.zxid())) {
            return this;
        }
        CRC32C crc = new CRC32C();
        crc.update(proposal.txn());
        return with(Map.of(), Map.of(proposal.zxid(), crc.getValue()));
    }

    /** Adds what another server knows about the epochs of the same history. */
    public KnownCommits withEpochsOf(KnownCommits other) {
        return hasSameEpochs(other) ? this : with(other.gaps, other.firsts);
    }

    public boolean hasSameEpochs(KnownCommits other) {
        return gaps.equals(other.gaps) && firsts.equals(other.firsts);
    }

    private KnownCommits with(Map<Long, Long> moreGaps, Map<Long, Long> moreFirsts) {
        NavigableMap<Long, Long> allGaps = new TreeMap<>(gaps);
        moreGaps.forEach((last, next) -> allGaps.merge(last, next, Math::max));
        NavigableMap<Long, Long> allFirsts = new TreeMap<>(firsts);
        moreFirsts.forEach(allFirsts::putIfAbsent);
        return new KnownCommits(zxid, allGaps, allFirsts);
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

    /** Returns a zxid that names another transaction in the other history, or {@link Zxid#NONE}. */
    public long differsFrom(KnownCommits other) {
        return firsts.entrySet().stream()
                .filter(first -> !first.getValue().equals(other.firsts.getOrDefault(first.getKey(), first.getValue())))
                .mapToLong(Map.Entry::getKey)
                .findFirst()
                .orElse(Zxid.NONE);
    }

    public boolean sharesTransactionWith(KnownCommits other) {
        return !Collections.disjoint(firsts.entrySet(), other.firsts.entrySet());
    }

    /** Returns the zxid and the number of gaps, followed by the entries of both maps. */
    public long[] toNumbers() {
        LongStream entries = Stream.concat(gaps.entrySet().stream(), firsts.entrySet().stream())
                .flatMapToLong(entry -> LongStream.of(entry.getKey(), entry.getValue()));
        return LongStream.concat(LongStream.of(zxid, gaps.size()), entries).toArray();
    }

    /** @param numbers the result of {@link #toNumbers}, whose length is even */
    public static KnownCommits of(long[] numbers) {
        NavigableMap<Long, Long> gaps = new TreeMap<>();
        NavigableMap<Long, Long> firsts = new TreeMap<>();
        for (int i = 2; i < numbers.length; i += 2) {
            (i / 2 <= numbers[1] ? gaps : firsts).put(numbers[i], numbers[i + 1]);
        }
        return new KnownCommits(numbers[0], gaps, firsts);
    }
}
