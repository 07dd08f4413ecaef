package io.latchkey.zab.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The accepted proposals in zxid order that follow {@link #floor}, how many of them are committed, and the
 * configurations that they bring. Whatever is committed here has been delivered; nothing else has.
 */
public final class History {
    private final PackedProposals committed = new PackedProposals();
    /** Those that follow, which are not committed yet: few, and soon gone. */
    private final List<Proposal> open = new ArrayList<>();

    private long floor;
    private final ConfigHistory configs;

    /**
     * @param snapshotZxid everything up to here is committed, and delivered by way of the snapshot
     * @param configs told of each configuration that comes and goes; has that of the snapshot
     */
    History(long floor, List<Proposal> log, long snapshotZxid, ConfigHistory configs) {
        Invariants.that(floor <= snapshotZxid, "the history starts at or below the snapshot");
        this.floor = floor;
        this.configs = configs;
        log.forEach(this::append);
        if (last() < snapshotZxid) { // the snapshot outlived the end of the log, which it covers
            open.clear();
            configs.truncateAfter(Zxid.NONE);
            this.floor = snapshotZxid;
        }
        commitTo(snapshotZxid, delivered -> {});
        Invariants.that(committed() == snapshotZxid, "the log holds the proposal that the snapshot was taken at");
    }

    /** The history starts after this zxid. */
    public long floor() {
        return floor;
    }

    public long last() {
        return open.isEmpty() ? committed() : open.get(open.size() - 1).zxid();
    }

    public long committed() {
        return committed.size() == 0 ? floor : committed.zxid(committed.size() - 1);
    }

    /** Proposals held, committed or not. */
    public int size() {
        return committed.size() + open.size();
    }

    void append(Proposal p) {
        Invariants.that(Zxid.follows(p.zxid(), last()), "a history has no gap");
        open.add(p);
        configs.add(p);
    }

    /** The largest zxid here that is not above {@code zxid}, or -1 if {@code zxid} lies below the floor. */
    long floorOf(long zxid) {
        if (zxid < floor) {
            return -1;
        }
        int openUpTo = openUpTo(zxid);
        if (openUpTo > 0) {
            return open.get(openUpTo - 1).zxid();
        }
        int upTo = committed.upTo(zxid);
        return upTo == 0 ? floor : committed.zxid(upTo - 1);
    }

    /** The last zxid of each epoch above {@link #committed}, falling. */
    List<Long> epochEnds() {
        List<Long> ends = new ArrayList<>();
        long epoch = -1;
        for (int i = open.size() - 1; i >= 0; i--) {
            long zxid = open.get(i).zxid();
            if (Zxid.epoch(zxid) != epoch) {
                ends.add(zxid);
                epoch = Zxid.epoch(zxid);
            }
        }
        return ends;
    }

    /** The proposals after {@code zxid}, which is not below the floor, up to {@code end}. To be read at once. */
    public Stream<Proposal> between(long zxid, long end) {
        Invariants.that(zxid >= floor, "only proposals above the floor are retained");
        Stream<Proposal> old =
                IntStream.range(committed.upTo(zxid), committed.upTo(end)).mapToObj(committed::get);
        int from = openUpTo(zxid);
        return Stream.concat(old, open.subList(from, Math.max(from, openUpTo(end))).stream());
    }

    void truncateAfter(long keepTo) {
        Invariants.that(keepTo >= committed(), "a committed proposal is never truncated");
        open.subList(openUpTo(keepTo), open.size()).clear();
        Invariants.that(last() == keepTo, "TRUNC refers to a zxid in this history");
        configs.truncateAfter(keepTo);
    }

    /** The history is now the one that led to a snapshot at {@code zxid}, with that configuration. */
    void reset(long zxid, @Nullable QuorumConfig config) {
        Invariants.that(zxid >= committed(), "a snapshot is never older than the previous one");
        committed.clear();
        open.clear();
        configs.reset(config);
        floor = zxid;
    }

    /** Commits everything up to {@code zxid}; each proposal that was not yet committed goes to {@code out}. */
    void commitTo(long zxid, Consumer<Proposal> out) {
        int count = openUpTo(zxid);
        for (Proposal p : open.subList(0, count)) {
            committed.add(p);
            out.accept(p);
        }
        open.subList(0, count).clear();
    }

    /** Whether the committed proposals above {@code zxid}, which is not below the floor, have more bytes than this. */
    boolean committedExceeds(long bytesMax, long zxid) {
        return committed.bytes(committed.upTo(zxid), committed.size()) > bytesMax;
    }

    /**
     * A snapshot at {@code zxid} is durable: drops what it covers, but for the last {@code keep} proposals, or as many
     * of them as have {@code bytesMax} bytes.
     */
    void compact(long zxid, int keep, long bytesMax) {
        Invariants.that(zxid <= committed(), "a snapshot covers committed proposals only");
        int covered = committed.upTo(zxid);
        drop(Math.max(covered - keep, committed.firstWithin(bytesMax, covered)));
    }

    /** Drops the oldest committed ones until the others take no more memory than that, covered by a snapshot or not. */
    void limitMemory(long bytesMax) {
        drop(committed.beyondMemory(bytesMax));
    }

    private void drop(int count) {
        if (count > 0) {
            floor = committed.zxid(count - 1);
            committed.dropFirst(count);
            configs.dropUpTo(floor);
        }
    }

    /** How many that are not committed have a zxid that is not above this one. */
    private int openUpTo(long zxid) {
        int low = 0;
        int high = open.size();
        while (low < high) {
            int mid = (low + high) >>> 1;
            if (open.get(mid).zxid() <= zxid) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        return low;
    }

    /**
     * Proposals in the order of their zxids, packed into a few large arrays. Very many of them are kept for seconds or
     * minutes. As objects, the garbage collector would move each of them several times, while all writes wait. Those
     * whose transactions are elsewhere stay there.
     */
    static final class PackedProposals {
        /** The first array is small, as most histories are. Each further one is twice as large, up to the largest. */
        private static final int ARRAY_BYTES_MIN = 4 << 10;
        /** So that the sum of their lengths stays an int, with room for the longest. */
        private static final int ELSEWHERE_MAX = 64;

        /**
         * Less than half of the collector's regions, which have a megabyte at least: larger ones cost it a whole cycle.
         */
        private static final int ARRAY_BYTES_MAX = 256 << 10;
        /** As many as a busy server drops between two ticks. */
        private static final int SPARE_MAX = 8;

        private final List<Part> parts = new ArrayList<>();
        /**
         * Dropped ones, which nobody but this class has seen. Under load each new part takes the place of an old one.
         */
        private final ArrayDeque<Part> spare = new ArrayDeque<>();
        /** By the zxids of the few proposals that bring one. */
        private final NavigableMap<Long, QuorumConfig> configs = new TreeMap<>();
        /** How many proposals were dropped since the start. Parts count from the start too. */
        private long dropped;

        private long memoryBytes;

        private static final class Part {
            private long first;
            private long bytesBefore;
            private final byte[] txns;
            private final @Nullable List<Proposal> elsewhere; // in place of their bytes
            private long[] zxids = new long[16];
            private int[] ends = new int[16];
            private int count;

            Part(int room, boolean elsewhere) {
                this.txns = new byte[room];
                this.elsewhere = elsewhere ? new ArrayList<>() : null;
            }

            Part begin(long first, long bytesBefore) {
                this.first = first;
                this.bytesBefore = bytesBefore;
                count = 0;
                return this;
            }

            int start(int i) {
                return i == 0 ? 0 : ends[i - 1];
            }

            boolean hasRoom(Proposal p) {
                return p.isElsewhere()
                        ? elsewhere != null && count < ELSEWHERE_MAX
                        : elsewhere == null && txns.length - ends() >= p.txnBytes();
            }

            private int ends() {
                return start(count);
            }

            void add(Proposal p) {
                if (count == zxids.length) {
                    zxids = Arrays.copyOf(zxids, 2 * count);
                    ends = Arrays.copyOf(ends, 2 * count);
                }
                int start = ends();
                if (elsewhere != null) {
                    elsewhere.add(p);
                } else {
                    System.arraycopy(p.bytes(), p.from(), txns, start, p.txnBytes());
                }
                zxids[count] = p.zxid();
                ends[count] = start + p.txnBytes();
                count++;
            }

            byte[] txn(int i) {
                return elsewhere != null ? elsewhere.get(i).txn() : Arrays.copyOfRange(txns, start(i), ends[i]);
            }
        }

        int size() {
            return (int) (end() - dropped);
        }

        private long end() {
            Part last = last();
            return last == null ? dropped : last.first + last.count;
        }

        private @Nullable Part last() {
            return parts.isEmpty() ? null : parts.get(parts.size() - 1);
        }

        void add(Proposal p) {
            Part part = last();
            if (part == null || !part.hasRoom(p)) {
                int usual = part == null || part.elsewhere != null
                        ? ARRAY_BYTES_MIN
                        : Math.min(2 * part.txns.length, ARRAY_BYTES_MAX);
                int room = p.isElsewhere() ? 0 : Math.max(usual, p.txnBytes());
                long bytesBefore = part == null ? 0 : part.bytesBefore + part.ends();
                Part fresh = room == ARRAY_BYTES_MAX ? spare.poll() : null;
                part = (fresh == null ? new Part(room, p.isElsewhere()) : fresh).begin(end(), bytesBefore);
                parts.add(part);
                memoryBytes += room;
            }
            part.add(p);
            if (p.config() != null) {
                configs.put(p.zxid(), p.config());
            }
        }

        /** With a copy of the transaction. */
        Proposal get(int index) {
            Part part = partOf(index);
            int i = (int) (dropped + index - part.first);
            return new Proposal(part.zxids[i], part.txn(i), configs.get(part.zxids[i]));
        }

        long zxid(int index) {
            Part part = partOf(index);
            return part.zxids[(int) (dropped + index - part.first)];
        }

        private Part partOf(int index) {
            long number = dropped + index;
            int low = 0;
            int high = parts.size() - 1;
            while (low < high) {
                int mid = (low + high + 1) >>> 1;
                if (parts.get(mid).first <= number) {
                    low = mid;
                } else {
                    high = mid - 1;
                }
            }
            return parts.get(low);
        }

        /** How many have a zxid that is not above this one. */
        int upTo(long zxid) {
            int low = 0;
            int high = size();
            while (low < high) {
                int mid = (low + high) >>> 1;
                if (zxid(mid) <= zxid) {
                    low = mid + 1;
                } else {
                    high = mid;
                }
            }
            return low;
        }

        /** The bytes of the transactions from one index to before another. */
        long bytes(int from, int to) {
            return bytesBefore(to) - bytesBefore(from);
        }

        /** The first index from which the transactions to before {@code end} have no more bytes than this. */
        int firstWithin(long bytesMax, int end) {
            int low = 0;
            int high = end;
            while (low < high) {
                int mid = (low + high) >>> 1;
                if (bytes(mid, end) <= bytesMax) {
                    high = mid;
                } else {
                    low = mid + 1;
                }
            }
            return low;
        }

        private long bytesBefore(int index) {
            if (parts.isEmpty()) {
                return 0;
            }
            Part part = partOf(index);
            return part.bytesBefore + part.start((int) (dropped + index - part.first));
        }

        void dropFirst(int count) {
            if (count > 0) {
                configs.headMap(zxid(count - 1), true).clear();
                dropped += count;
                while (!parts.isEmpty() && parts.get(0).first + parts.get(0).count <= dropped) {
                    Part part = parts.remove(0);
                    memoryBytes -= part.txns.length;
                    if (part.txns.length == ARRAY_BYTES_MAX && spare.size() < SPARE_MAX) {
                        spare.add(part);
                    }
                }
            }
        }

        /** What the arrays take. */
        long memoryBytes() {
            return memoryBytes;
        }

        /** How many of the first ones are to go until the arrays take no more than that. */
        int beyondMemory(long bytesMax) {
            long left = memoryBytes;
            long end = dropped;
            for (int i = 0; i < parts.size() && left > bytesMax; i++) {
                left -= parts.get(i).txns.length;
                end = parts.get(i).first + parts.get(i).count;
            }
            return (int) (end - dropped);
        }

        void clear() {
            dropFirst(size());
        }
    }
}
