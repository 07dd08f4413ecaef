package io.latchkey.bench.micro;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.JournalRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures how long the journal takes to make a batch of transactions durable. As a lower bound, it also writes and
 * fsyncs as many bytes to a plain file. Data is stored in the temporary directory ({@code -Djava.io.tmpdir}).
 */
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class JournalBenchmark extends MicroBenchmark {
    private static final int TXN_BYTES = 200;
    private static final long FILE_BYTES_MAX = 64 << 20;

    /** Transactions per fsync. */
    @Param({"1", "64"})
    public int batch;

    private final byte[] txn = new byte[TXN_BYTES];
    private @Nullable Path dir;
    private @Nullable DiskStorage storage;
    private @Nullable FileChannel file;
    private long zxid = 1L << 32;

    /** Opens the journal and the plain file. */
    @Setup
    public void open() throws IOException {
        Path created = Files.createTempDirectory("latchkey-journal");
        DiskStorage opened = DiskStorage.open(DiskConfig.of(created.resolve("data")));
        opened.recover();
        dir = created;
        storage = opened;
        file = FileChannel.open(created.resolve("file"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Deletes full segments, as a server does after a snapshot. */
    @Setup(Level.Iteration)
    public void purge() throws IOException {
        storage().journal().purge(zxid, zxid);
    }

    private DiskStorage storage() {
        if (storage == null) {
            throw new IllegalStateException("not open");
        }
        return storage;
    }

    /** Appends a batch and fsyncs it. */
    @Benchmark
    public long journal() throws IOException {
        for (int i = 0; i < batch; i++) {
            storage().journal().append(new JournalRecord.Append(new Proposal(++zxid, txn)));
        }
        storage().journal().force();
        return zxid;
    }

    /** Writes the same number of bytes to a plain file in one call, and fsyncs it. */
    @Benchmark
    public long plainFile() throws IOException {
        if (file == null) {
            throw new IllegalStateException("not open");
        }
        if (file.position() > FILE_BYTES_MAX) {
            file.position(0);
        }
        file.write(ByteBuffer.allocate(batch * TXN_BYTES));
        file.force(false);
        return file.position();
    }

    /** Closes and deletes the journal and the plain file. */
    @TearDown
    public void close() throws IOException {
        storage().close();
        if (file != null) {
            file.close();
        }
        if (dir == null) {
            return;
        }
        List<Path> all;
        try (Stream<Path> files = Files.walk(dir)) {
            all = files.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : all) {
            Files.delete(path);
        }
    }
}
