package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * The file with the {@link KnownCommits}. It is overwritten without an fsync, which would delay commits. That is safe,
 * because older content is still true, and torn content is ignored.
 */
final class CommitFile implements AutoCloseable {
    static final String NAME = "committed";

    private static final int BYTES = 4096;
    private static final short VERSION = 1;

    private final FileChannel file;

    /** Allocates the whole file, so that later writes need neither disk space nor a file descriptor. */
    CommitFile(Path journal, KnownCommits commits) throws IOException {
        file = FileChannel.open(journal.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            write(commits);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    static KnownCommits read(Path journal) throws IOException {
        Path path = journal.resolve(NAME);
        if (!Files.exists(path) || Files.size(path) != BYTES) {
            return KnownCommits.NONE;
        }
        ByteBuffer page = ByteBuffer.wrap(Files.readAllBytes(path));
        if (page.getInt() != checksum(page) || page.getShort() != VERSION) {
            return KnownCommits.NONE;
        }
        long[] numbers = new long[2 + 2 * Math.min(page.getChar(), 2 * KnownCommits.EPOCHS_MAX)];
        page.asLongBuffer().get(numbers);
        return KnownCommits.of(numbers);
    }

    void write(KnownCommits commits) throws IOException {
        ByteBuffer page = ByteBuffer.allocate(BYTES).putInt(0).putShort(VERSION);
        page.putShort((short) (commits.gaps().size() + commits.firsts().size()))
                .asLongBuffer()
                .put(commits.toNumbers());
        page.putInt(0, checksum(page)).clear();
        while (page.hasRemaining()) {
            file.write(page, page.position());
        }
    }

    private static int checksum(ByteBuffer page) {
        CRC32C crc = new CRC32C();
        crc.update(page.slice(Integer.BYTES, BYTES - Integer.BYTES));
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
