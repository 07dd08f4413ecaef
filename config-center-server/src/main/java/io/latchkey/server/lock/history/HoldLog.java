package io.latchkey.server.lock.history;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * This server's history of lock holds. It batches holds for a writer thread, and drops them rather than wait for a slow
 * disk. Confined to one thread.
 */
public final class HoldLog {
    private static final long DISK_BYTES_MAX = 64 << 20;
    private static final int VOLUME_DIVISOR = 32;
    private static final long BYTES_MIN = 1 << 20;
    private static final int BLOCKS_PER_SEGMENT = 16;
    /** The recent tier may use only half of it, so that a burst of short holds does not displace the other tiers. */
    private static final long QUEUED_BYTES_MAX = 2 << 20;
    /** The sampled tier fills no faster than in this time. */
    private static final int SAMPLED_HOURS = 48;

    private final SegmentStore store;
    private final Executor writer;
    private final FairSampler sampler;
    private final long blockBytes;
    private final PendingBlock recent = new PendingBlock(Tier.RECENT, QUEUED_BYTES_MAX / 2);
    private final PendingBlock sampled = new PendingBlock(Tier.SAMPLED, QUEUED_BYTES_MAX);
    private final PendingBlock lost = new PendingBlock(Tier.LOST, QUEUED_BYTES_MAX);
    private final AtomicLong queuedBytes = new AtomicLong();
    /** The blocks that the writer has not appended yet. */
    private final Queue<byte[]> queued = new ConcurrentLinkedQueue<>();

    private Checkpoint recovered;

    HoldLog(HistoryFiles files, long bytesMax, Executor writer) {
        long segmentBytes = bytesMax / Tier.SHARES;
        this.writer = writer;
        store = new SegmentStore(files, segmentBytes);
        sampler = new FairSampler(Tier.SAMPLED.shares * segmentBytes / SAMPLED_HOURS);
        blockBytes = segmentBytes / BLOCKS_PER_SEGMENT;
        recovered = store.recover();
    }

    /**
     * Opens the history in a directory. Blocks. Files that cannot be read become gaps.
     *
     * @param volumeBytes the size of the directory's volume
     * @param diskLow whether writing must pause; thread-safe
     * @param writer runs blocking tasks one at a time, in order
     */
    public static HoldLog open(Path directory, long volumeBytes, BooleanSupplier diskLow, Executor writer) {
        long bytesMax = Math.clamp(volumeBytes / VOLUME_DIVISOR, BYTES_MIN, DISK_BYTES_MAX);
        return new HoldLog(new DiskHistoryFiles(directory, diskLow), bytesMax, writer);
    }

    /** Creates a small history for a server without a data directory. */
    public static HoldLog inMemory() {
        return new HoldLog(new MemoryHistoryFiles(), BYTES_MIN, Runnable::run);
    }

    /** Returns the last checkpoint of the previous run, and forgets it. */
    public Checkpoint takeRecovered() {
        Checkpoint taken = recovered;
        recovered = Checkpoint.INITIAL;
        return taken;
    }

    /** Records a hold that has ended. */
    public void add(Hold hold) {
        if (hold.path().length() > Hold.PATH_LENGTH_MAX) {
            return;
        }
        byte[] record = HistoryFormat.encode(hold);
        recent.add(hold, record);
        if (hold.mayBeLost()) {
            lost.add(hold, record);
        }
        if (sampler.selects(hold, record.length)) {
            sampled.add(hold, record);
        }
    }

    public void addGap(HistoryGap gap) {
        store.addGap(gap);
    }

    private void flush() {
        lost.flush();
        sampled.flush();
        recent.flush();
    }

    /** Writes all holds and then the checkpoint. The future also completes normally if the disk fails. */
    public CompletableFuture<Void> save(Checkpoint checkpoint) {
        flush();
        return CompletableFuture.runAsync(() -> store.save(checkpoint), writer);
    }

    /** Prepares a query over the recorded holds and the given open ones. It does not wait for the writer. */
    public HoldSearch search(HoldQuery query, Stream<Hold> open) {
        flush();
        HoldSearch search = new HoldSearch(store, query, List.copyOf(queued));
        open.forEach(search::offer);
        return search;
    }

    private final class PendingBlock {
        private final Tier tier;
        private final long queuedBytesMax;
        private final List<byte[]> records = new ArrayList<>();
        private int bytes;
        private long fromMs = Long.MAX_VALUE;
        private long toMs;

        PendingBlock(Tier tier, long queuedBytesMax) {
            this.tier = tier;
            this.queuedBytesMax = queuedBytesMax;
        }

        void add(Hold hold, byte[] record) {
            records.add(record);
            bytes += record.length;
            fromMs = Math.min(fromMs, hold.fromMs());
            toMs = Math.max(toMs, hold.endMs());
            if (bytes >= blockBytes) {
                flush();
            }
        }

        void flush() {
            if (records.isEmpty()) {
                return;
            } else if (queuedBytes.get() + bytes > queuedBytesMax) {
                store.addGap(new HistoryGap(fromMs, toMs, HistoryGap.Reason.OVERLOADED));
            } else {
                enqueue(HistoryFormat.block(records), fromMs, toMs);
            }
            records.clear();
            bytes = 0;
            fromMs = Long.MAX_VALUE;
            toMs = 0;
        }

        private void enqueue(byte[] block, long earliestMs, long latestMs) {
            queuedBytes.addAndGet(block.length);
            queued.add(block);
            writer.execute(() -> {
                store.append(tier, block, earliestMs, latestMs);
                queued.remove(block);
                queuedBytes.addAndGet(-block.length);
            });
        }
    }
}
