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
 * The accepted proposals after {@link #floor} in zxid order, with the commit point and the configurations they carry.
 * Exactly the committed proposals have been delivered.
 */
public final class History {
    private final PackedProposals committed = new PackedProposals();
    /** The uncommitted tail, which is small and short-lived. */
    private final List<Proposal> uncommitted = new ArrayList<>();

    private long floor;
    private final ConfigHistory configs;

    /**
     * @param snapshotZxid everything up to this zxid is committed and was delivered through the snapshot
     * @param configs tracks added and removed configurations; initialized with that of the snapshot
     */
    History(long floor, List<Proposal> log, long snapshotZxid, ConfigHistory configs) {
        Invariants.that(floor <= snapshotZxid, "the history starts at or below the snapshot");
        this.floor = floor;
        this.configs = configs;
        log.forEach(this::append);
        if (last() < snapshotZxid) { // The snapshot extends beyond the end of the log.
            uncommitted.clear();
            configs.truncateAfter(Zxid.NONE);
            this.floor = snapshotZxid;
        }
        commitTo(snapshotZxid, delivered -> {});
        Invariants.that(committed() == snapshotZxid, "the log holds the proposal that the snapshot was taken at");
    }

    /** Returns the zxid after which the history starts. */
    public long floor() {
        return floor;
    }

    public long last() {
        return uncommitted.isEmpty() ? committed() : uncommitted.getLast().zxid();
    }

    public long committed() {
        return committed.size() == 0 ? floor : committed.zxid(committed.size() - 1);
    }

    /** Returns the number of proposals, committed or not. */
    public int size() {
        return committed.size() + uncommitted.size();
    }

    void append(Proposal p) {
        Invariants.that(Zxid.follows(p.zxid(), last()), "a history has no gap");
        uncommitted.add(p);
        configs.add(p);
    }

    /** Returns the largest zxid that is at most {@code zxid}, or -1 if {@code zxid} is below the floor. */
    long floorOf(long zxid) {
        if (zxid < floor) {
            return -1;
        }
        int openUpTo = countUncommittedUpTo(zxid);
        if (openUpTo > 0) {
            return uncommitted.get(openUpTo - 1).zxid();
        }
        int upTo = committed.countUpTo(zxid);
        return upTo == 0 ? floor : committed.zxid(upTo - 1);
    }

    /** Returns the last zxid of each epoch above {@link #committed}, in descending order. */
    List<Long> epochEnds() {
        List<Long> ends = new ArrayList<>();
        long epoch = -1;
        for (int i = uncommitted.size() - 1; i >= 0; i--) {
            long zxid = uncommitted.get(i).zxid();
            if (Zxid.epoch(zxid) != epoch) {
                ends.add(zxid);
                epoch = Zxid.epoch(zxid);
            }
        }
        return ends;
    }

    /**
     * Returns the proposals after {@code zxid}, which must not be below the floor, up to {@code end}. The stream must
     * be consumed immediately.
     */
    public Stream<Proposal> between(long zxid, long end) {
        Invariants.that(zxid >= floor, "only proposals above the floor are retained");
        Stream<Proposal> old = IntStream.range(committed.countUpTo(zxid), committed.countUpTo(end))
                .mapToObj(committed::get);
        int from = countUncommittedUpTo(zxid);
        return Stream.concat(old, uncommitted.subList(from, Math.max(from, countUncommittedUpTo(end))).stream());
    }

    void truncateAfter(long keepTo) {
        Invariants.that(keepTo >= committed(), "a committed proposal is never truncated");
        uncommitted.subList(countUncommittedUpTo(keepTo), uncommitted.size()).clear();
        Invariants.that(last() == keepTo, "TRUNC refers to a zxid in this history");
        configs.truncateAfter(keepTo);
    }

    /** Replaces the history with a snapshot at {@code zxid} and its configuration. */
    void reset(long zxid, @Nullable QuorumConfig config) {
        Invariants.that(zxid >= committed(), "a snapshot is never older than the previous one");
        committed.clear();
        uncommitted.clear();
        configs.reset(config);
        floor = zxid;
    }

    /** Commits up to {@code zxid}, passing each newly committed proposal to {@code out}. */
    void commitTo(long zxid, Consumer<Proposal> out) {
        int count = countUncommittedUpTo(zxid);
        for (Proposal p : uncommitted.subList(0, count)) {
            committed.add(p);
            out.accept(p);
        }
        uncommitted.subList(0, count).clear();
    }

    /**
     * Returns whether the committed proposals above {@code zxid}, which must not be below the floor, exceed {@code
     * bytesMax}.
     */
    boolean committedExceeds(long bytesMax, long zxid) {
        return committed.bytes(committed.countUpTo(zxid), committed.size()) > bytesMax;
    }

    /**
     * Discards what a durable snapshot at {@code zxid} covers, except for the last {@code keep} proposals, limited to
     * {@code bytesMax} bytes.
     */
    void compact(long zxid, int keep, long bytesMax) {
        Invariants.that(zxid <= committed(), "a snapshot covers committed proposals only");
        int covered = committed.countUpTo(zxid);
        drop(Math.max(covered - keep, committed.firstWithin(bytesMax, covered)));
    }

    /**
     * Evicts the oldest committed proposals until the rest fit in {@code bytesMax}, whether or not a snapshot covers
     * them.
     */
    void limitMemory(long bytesMax) {
        drop(committed.countToEvict(bytesMax));
    }

    private void drop(int count) {
        if (count > 0) {
            floor = committed.zxid(count - 1);
            committed.dropFirst(count);
            configs.dropUpTo(floor);
        }
    }

    /** Returns the number of uncommitted proposals up to {@code zxid}. */
    private int countUncommittedUpTo(long zxid) {
        int low = 0;
        int high = uncommitted.size();
        while (low < high) {
            int mid = (low + high) >>> 1;
            if (uncommitted.get(mid).zxid() <= zxid) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        return low;
    }

    /**
     * Proposals in zxid order, packed into a few large arrays. Many are retained for seconds or minutes; as individual
     * objects, each would be copied several times in GC pauses that block all writes. Transactions that are stored
     * externally are not copied.
     */
    static final class PackedProposals {
        /** Size of the first array, which is small because most histories are. Sizes double up to the maximum. */
        private static final int ARRAY_BYTES_MIN = 4 << 10;
        /** Keeps the sum of the lengths within an int, with headroom for the longest transaction. */
        private static final int EXTERNAL_BYTES_MAX = 64;

        /** Less than half of the smallest GC region (1 MB), because humongous allocations trigger a whole GC cycle. */
        private static final int ARRAY_BYTES_MAX = 256 << 10;
        /** About as many as a busy server discards between two ticks. */
        private static final int SPARE_MAX = 8;

        private final List<Part> parts = new ArrayList<>();
        /** Discarded parts, which never escape this class. Under load, every new part reuses one. */
        private final ArrayDeque<Part> spare = new ArrayDeque<>();
        /** The few configuration changes, by zxid. */
        private final NavigableMap<Long, QuorumConfig> configs = new TreeMap<>();
        /** Number of proposals discarded so far. Part indexes are absolute and include them. */
        private long dropped;

        private long memoryBytes;

        private static final class Part {
            private long first;
            private long bytesBefore;
            private final byte[] txns;
            private final @Nullable List<Proposal> external; // Held instead of their bytes.
            private long[] zxids = new long[16];
            private int[] ends = new int[16];
            private int count;

            Part(int capacity, boolean external) {
                this.txns = new byte[capacity];
                this.external = external ? new ArrayList<>() : null;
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
                return p.isExternal()
                        ? external != null && count < EXTERNAL_BYTES_MAX
                        : external == null && txns.length - ends() >= p.txnBytes();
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
                if (external != null) {
                    external.add(p);
                } else {
                    System.arraycopy(p.bytes(), p.offset(), txns, start, p.txnBytes());
                }
                zxids[count] = p.zxid();
                ends[count] = start + p.txnBytes();
                count++;
            }

            byte[] txn(int i) {
                return external != null ? external.get(i).txn() : Arrays.copyOfRange(txns, start(i), ends[i]);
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
            return parts.isEmpty() ? null : parts.getLast();
        }

        void add(Proposal p) {
            Part part = last();
            if (part == null || !part.hasRoom(p)) {
                int usual = part == null || part.external != null
                        ? ARRAY_BYTES_MIN
                        : Math.min(2 * part.txns.length, ARRAY_BYTES_MAX);
                int capacity = p.isExternal() ? 0 : Math.max(usual, p.txnBytes());
                long bytesBefore = part == null ? 0 : part.bytesBefore + part.ends();
                Part fresh = capacity == ARRAY_BYTES_MAX ? spare.poll() : null;
                part = (fresh == null ? new Part(capacity, p.isExternal()) : fresh).begin(end(), bytesBefore);
                parts.add(part);
                memoryBytes += capacity;
            }
            part.add(p);
            if (p.config() != null) {
                configs.put(p.zxid(), p.config());
            }
        }

        /** Returns the proposal with a copy of its transaction. */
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

        /** Returns the number of proposals up to {@code zxid}. */
        int countUpTo(long zxid) {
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

        /** Returns the total transaction size from index {@code from} (inclusive) to {@code to} (exclusive). */
        long bytes(int from, int to) {
            return bytesBefore(to) - bytesBefore(from);
        }

        /** Returns the first index from which the transactions before {@code end} fit in {@code bytesMax}. */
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

        /** Returns the memory used by the arrays. */
        long memoryBytes() {
            return memoryBytes;
        }

        /** Returns how many leading proposals must be evicted for the arrays to fit in {@code bytesMax}. */
        int countToEvict(long bytesMax) {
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
