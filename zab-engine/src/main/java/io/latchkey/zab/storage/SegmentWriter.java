package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.function.Consumer;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.core.io.BackgroundResourceReleaser;
import net.openhft.chronicle.core.time.TimeProvider;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.impl.ExcerptContext;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.queue.rollcycles.RollCycleArithmetic;
import net.openhft.chronicle.wire.DocumentContext;
import net.openhft.chronicle.wire.Wire;
import net.openhft.chronicle.wire.WireType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one segment. Each segment is a separate Chronicle queue with one preallocated file, so Chronicle only ever
 * opens a file that it has just started. Chronicle's wire encodes the subsequent documents, and a {@link BlockWriter}
 * writes them to disk.
 */
final class SegmentWriter implements AutoCloseable {
    /**
     * The size of a new metadata file. It is zero-filled, which Chronicle treats as new, so that it is not sparse on a
     * full disk.
     */
    private static final long METADATA_BYTES = 128 << 10;

    /** Chronicle's lock timeout. Its locks are never contended here. */
    private static final long TIMEOUT_MILLIS = 1000;

    /** The alignment of documents. */
    private static final int ALIGNMENT = 4;

    private static final int DOCUMENT_OVERHEAD_BYTES = SegmentSalt.BYTES_MAX + 2 * ALIGNMENT;

    private final SegmentGeometry geometry;
    private final Path path;
    private final long fileBytes;
    private final BlockWriter file;
    private final long mark;
    private final ByteBuffer marked = ByteBuffer.allocate(SegmentSalt.BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN);
    private final Bytes<ByteBuffer> document = Bytes.elasticByteBuffer(1 << 12);
    private final Wire wire = WireType.BINARY_LIGHT.apply(document);

    private SegmentWriter(SegmentGeometry geometry, Path path, long position, long mark) throws IOException {
        this.geometry = geometry;
        this.path = path;
        this.fileBytes = Files.size(path);
        this.file = BlockWriter.open(path, position);
        this.mark = mark;
        document.singleThreadedCheckDisabled(true); // Recovery may write before the log thread does.
    }

    /**
     * Opens the preallocated file with this number and durably writes {@code head} to it. No file in the directory may
     * be active.
     *
     * @param mark see {@link SegmentSalt}
     */
    static SegmentWriter begin(SegmentFiles files, int number, SegmentGeometry geometry, byte[] head, long mark)
            throws IOException {
        ChronicleSetup.apply();
        long prepared = Files.size(files.precreated(number));
        fillMetadata(files);
        long position = beginQueue(files, number, geometry, head);
        Path path = files.active(number);
        if (Files.size(path) != prepared) {
            throw new IOException("journal segment " + path + " changed after it was preallocated");
        }
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        files.force();
        SegmentWriter writer = new SegmentWriter(geometry, path, position, mark);
        try {
            writer.writeSalt(); // First, so that the salt is known from here on.
            writer.file.force();
            return writer;
        } catch (IOException e) {
            writer.close();
            throw new IOException("cannot start journal segment " + path + ": " + e.getMessage(), e);
        }
    }

    /** Returns the offset of the next record. The file is no longer mapped afterwards. */
    private static long beginQueue(SegmentFiles files, int number, SegmentGeometry geometry, byte[] head)
            throws IOException {
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.single(files.directory.toFile())
                        .rollCycle(new SegmentRollCycle(number))
                        .blockSize(geometry.blockBytes())
                        .syncMode(SyncMode.NONE)
                        .timeoutMS(TIMEOUT_MILLIS)
                        .build();
                ExcerptAppender appender = queue.createAppender()) {
            appender.writeBytes(Bytes.wrapForRead(head));
            return aligned(((ExcerptContext) appender).wire().bytes().writePosition());
        } catch (RuntimeException | Error e) {
            throw new IOException("cannot open a journal segment: " + e, e);
        } finally {
            BackgroundResourceReleaser.releasePendingResources();
        }
    }

    /** Zero-fills the metadata file in place, which works even if the disk has filled up. */
    private static void fillMetadata(SegmentFiles files) throws IOException {
        try (FileChannel metadata =
                FileChannel.open(files.metadata(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            new ZeroFiller().fill(metadata, 0, METADATA_BYTES);
            metadata.truncate(METADATA_BYTES);
        }
    }

    private static long aligned(long position) {
        return (position + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }

    /** Returns the bytes used so far. */
    long position() {
        return file.position();
    }

    /** Returns the {@link #position} up to which small records fit. */
    long usableBytes() {
        return geometry.maxStartOffset(fileBytes, 0);
    }

    boolean hasCapacityFor(int recordBytes) {
        return position() <= geometry.maxStartOffset(fileBytes, recordBytes);
    }

    /** Writes a record, which must fit. */
    void write(ByteBuffer record) throws IOException {
        document.clear();
        try (DocumentContext context = wire.writingDocument()) {
            context.wire().bytes().write(record.array(), record.arrayOffset(), record.limit());
        }
        while (document.writePosition() % ALIGNMENT != 0) {
            document.writeByte((byte) 0);
        }
        ByteBuffer bytes = document.underlyingObject();
        try {
            writeSalt();
            file.write(bytes.duplicate().position(0).limit((int) document.writePosition()));
        } catch (IOException e) {
            throw new IOException("cannot append to journal segment " + path + ": " + e.getMessage(), e);
        }
    }

    private void writeSalt() throws IOException {
        SegmentSalt.put(marked.clear(), file.position(), mark);
        file.write(marked.flip());
    }

    /**
     * Returns an upper bound for {@link #position} after writing {@code records} records with a total of {@code bytes}.
     */
    long positionAfter(int records, long bytes) {
        return position() + bytes + (long) records * DOCUMENT_OVERHEAD_BYTES;
    }

    /** Returns whether the records can be written without blocking and made durable by a loop. */
    boolean canAppendWithoutBlocking(int records, long bytes) {
        long end = positionAfter(records, bytes);
        return end <= usableBytes() && file.canAppendWithoutBlocking(end - position());
    }

    void lendTo(AsyncDiskIo loop) {
        file.lendTo(loop);
    }

    /** Requires {@link #canAppendWithoutBlocking}. */
    void force(Consumer<@Nullable IOException> ended) {
        file.force(problem -> ended.accept(problem == null ? null : notForced(problem)));
    }

    private IOException notForced(IOException e) {
        return new IOException("cannot fsync journal segment " + path + ": " + e.getMessage(), e);
    }

    /** The durability point: everything written is on disk when this returns. */
    void force() throws IOException {
        try {
            file.force();
        } catch (IOException e) {
            throw notForced(e);
        }
    }

    /** Closes without an fsync. Idempotent, as needed after a failed roll. */
    @Override
    public void close() throws IOException {
        if (file.isOpen()) {
            document.releaseLast();
            file.close();
        }
    }

    /**
     * Presents one fixed segment to Chronicle instead of a calendar. The cycle is the segment number, and the clock is
     * never read.
     */
    static final class SegmentRollCycle implements RollCycle {
        /**
         * Chronicle names files by date, and the modified Julian day is the only date format that is a plain number.
         * This is the day of its cycle 0.
         */
        static final int NUMBER_OF_CYCLE_0 = 40587;

        private static final int DAY_MILLIS = 86_400_000;
        private static final int INDEX_COUNT = 1024;
        private static final int INDEX_SPACING = 64;

        private final RollCycleArithmetic indexes = RollCycleArithmetic.of(INDEX_COUNT, INDEX_SPACING);
        private final int number;

        SegmentRollCycle(int number) {
            this.number = number;
        }

        @Override
        public String format() {
            return "'" + SegmentFiles.PREFIX + "'" + "g".repeat(SegmentFiles.DIGITS);
        }

        @Override
        public int lengthInMillis() {
            return DAY_MILLIS;
        }

        @Override
        public int defaultIndexCount() {
            return INDEX_COUNT;
        }

        @Override
        public int defaultIndexSpacing() {
            return INDEX_SPACING;
        }

        @Override
        public int current(TimeProvider time, long epoch) {
            return number - NUMBER_OF_CYCLE_0;
        }

        @Override
        public long toIndex(int cycle, long sequenceNumber) {
            return indexes.toIndex(cycle, sequenceNumber);
        }

        @Override
        public long toSequenceNumber(long index) {
            return indexes.toSequenceNumber(index);
        }

        @Override
        public int toCycle(long index) {
            return indexes.toCycle(index);
        }

        @Override
        public long maxMessagesPerCycle() {
            return indexes.maxMessagesPerCycle();
        }
    }

    /**
     * Appends to a preallocated file in whole disk blocks, bypassing the page cache where possible.
     *
     * <p>Writing through a mapping would use more CPU time. Also, under memory pressure the kernel evicts the file's
     * pages and rereads them in large units. Each record then rewrites a whole unit of up to a megabyte, which takes
     * several times as long.
     */
    static final class BlockWriter implements AutoCloseable {
        private static final Logger log = LoggerFactory.getLogger(BlockWriter.class);

        /** A fixed multiple of common disk block sizes. */
        private static final int BLOCK_BYTES = 4096;

        private static final int BUFFER_BYTES = 1 << 20;
        private static final byte[] ZEROS = new byte[BLOCK_BYTES];

        static final OpenOption DIRECT = directOption();

        private final FileChannel file;
        /** The path for an event loop to open, or null if that is not possible. */
        private @Nullable Path path;

        private @Nullable AsyncFile onLoop;
        /** Starts with the first incomplete block. */
        private final ByteBuffer buffer =
                ByteBuffer.allocateDirect(BUFFER_BYTES + BLOCK_BYTES).alignedSlice(BLOCK_BYTES);

        private long start; // The buffer's offset in the file.
        private int durable; // The durable bytes in the buffer.

        private BlockWriter(FileChannel file, @Nullable Path path, long position) throws IOException {
            this.file = file;
            this.path = path;
            buffer.limit(BUFFER_BYTES);
            start = position / BLOCK_BYTES * BLOCK_BYTES;
            durable = (int) (position - start);
            if (file.read(buffer.slice(0, BLOCK_BYTES), start) < durable) {
                throw new IOException("the file ends before " + position);
            }
            buffer.position(durable);
        }

        /** Uses reflection, because javac's warning about this class cannot be suppressed. */
        private static OpenOption directOption() {
            try {
                return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                        .getField("DIRECT")
                        .get(null);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("the module jdk.unsupported is required", e);
            }
        }

        /** Opens a file that is durable before {@code position} and contains only zeros after it. */
        static BlockWriter open(Path path, long position) throws IOException {
            try {
                if (Files.getFileStore(path).getBlockSize() == BLOCK_BYTES) {
                    return open(path, position, DIRECT);
                }
            } catch (IOException | UnsupportedOperationException e) {
                log.debug("direct I/O is not available for {}", path, e);
            }
            return open(path, position, StandardOpenOption.WRITE);
        }

        /** @param how an additional option that controls direct I/O */
        @SuppressWarnings("ReferenceEquality")
        static BlockWriter open(Path path, long position, OpenOption how) throws IOException {
            FileChannel file = FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DSYNC, how);
            try {
                return new BlockWriter(file, how == DIRECT ? path : null, position);
            } catch (IOException e) {
                file.close();
                throw e;
            }
        }

        /** Returns the offset of the next byte. */
        long position() {
            return start + buffer.position();
        }

        /** Writes bytes, which are durable after the next {@link #force} at the latest. */
        void write(ByteBuffer bytes) throws IOException {
            while (bytes.hasRemaining()) {
                if (!buffer.hasRemaining()) {
                    force();
                }
                int piece = Math.min(bytes.remaining(), buffer.remaining());
                buffer.put(buffer.position(), bytes, bytes.position(), piece).position(buffer.position() + piece);
                bytes.position(bytes.position() + piece);
            }
        }

        /** Makes everything written durable. */
        void force() throws IOException {
            if (buffer.position() == durable) {
                return;
            }
            ByteBuffer blocks = dirtyBlocks();
            while (blocks.hasRemaining()) {
                file.write(blocks, start + blocks.position());
            }
            written();
        }

        /** Returns the dirty blocks, padded to a block boundary. */
        private ByteBuffer dirtyBlocks() {
            int end = buffer.position();
            int rest = end % BLOCK_BYTES;
            if (rest == 0) {
                return buffer.duplicate().position(0).limit(end);
            }
            buffer.put(end, ZEROS, 0, BLOCK_BYTES - rest);
            return buffer.duplicate().position(0).limit(end - rest + BLOCK_BYTES);
        }

        private void written() {
            int rest = buffer.position() % BLOCK_BYTES;
            int lastBlock = buffer.position() - rest;
            buffer.put(0, buffer, lastBlock, rest).position(rest);
            start += lastBlock;
            durable = rest;
        }

        /**
         * Returns whether {@link #write} accepts this many bytes without blocking, and a loop can perform {@link
         * #force}.
         */
        boolean canAppendWithoutBlocking(long bytes) {
            return onLoop != null && bytes <= buffer.remaining();
        }

        /** Allows the loop to make writes durable, if it can open the file. */
        void lendTo(AsyncDiskIo loop) {
            if (onLoop == null && path != null) {
                try {
                    onLoop = loop.open(path);
                } catch (IOException e) {
                    log.warn("asynchronous writes to {} are not available; using the log thread", path, e);
                    path = null;
                }
            }
        }

        /** Requires {@link #canAppendWithoutBlocking}. No other method may be called until it completes. */
        void force(Consumer<@Nullable IOException> ended) {
            Objects.requireNonNull(onLoop).write(dirtyBlocks(), start, problem -> {
                if (problem == null) {
                    written();
                }
                ended.accept(problem);
            });
        }

        boolean isOpen() {
            return file.isOpen();
        }

        @Override
        public void close() throws IOException {
            try (file) {
                if (onLoop != null) {
                    onLoop.close();
                    onLoop = null;
                }
            }
        }
    }
}
