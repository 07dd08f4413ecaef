package io.latchkey.zab.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.storage.SegmentWriter.BlockWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BlockWriterTest {
    private static final int FILE_BYTES = 8 << 20;

    @TempDir
    Path dir;

    static List<OpenOption> openOptions() {
        return List.of(BlockWriter.DIRECT, StandardOpenOption.WRITE);
    }

    @ParameterizedTest
    @MethodSource("openOptions")
    void file_contains_all_forced_bytes_followed_by_zeros(OpenOption option) throws IOException {
        Random random = new Random(1);
        byte[] expected = new byte[2 << 20]; // read back after every force
        Path path = Files.write(dir.resolve("file"), expected);
        int position = 0;
        while (position < expected.length / 2) {
            try (BlockWriter writer = BlockWriter.open(path, position, option)) {
                for (int i = 0; i < 40; i++) {
                    byte[] piece = new byte[random.nextInt(10) == 0 ? random.nextInt(70_000) : random.nextInt(300)];
                    random.nextBytes(piece);
                    writer.write(ByteBuffer.wrap(piece));
                    System.arraycopy(piece, 0, expected, position, piece.length);
                    position += piece.length;
                    if (random.nextInt(3) == 0) {
                        writer.force();
                        assertThat(Arrays.mismatch(Files.readAllBytes(path), expected))
                                .isEqualTo(-1);
                    }
                }
                writer.force();
                assertThat(writer.position()).isEqualTo(position);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("openOptions")
    void write_may_be_larger_than_the_buffer(OpenOption option) throws IOException {
        byte[] expected = new byte[FILE_BYTES];
        Path path = Files.write(dir.resolve("file"), expected);
        byte[] piece = new byte[3_000_001];
        new Random(2).nextBytes(piece);
        System.arraycopy(piece, 0, expected, 0, piece.length);
        System.arraycopy(piece, 0, expected, piece.length, piece.length);
        try (BlockWriter writer = BlockWriter.open(path, 0, option)) {
            writer.write(ByteBuffer.wrap(piece));
            writer.write(ByteBuffer.wrap(piece));
            writer.force();
        }
        assertThat(Arrays.mismatch(Files.readAllBytes(path), expected)).isEqualTo(-1);
    }

    @Test
    void asynchronous_and_blocking_forces_produce_the_same_file() throws IOException {
        Random random = new Random(3);
        byte[] expected = new byte[FILE_BYTES];
        Path path = Files.write(dir.resolve("file"), expected);
        StepwiseLoop loop = new StepwiseLoop();
        int position = 0;
        try (BlockWriter writer = BlockWriter.open(path, 0, BlockWriter.DIRECT)) {
            writer.lendTo(loop);
            for (int i = 0; i < 1_000; i++) {
                byte[] piece = new byte[1 + random.nextInt(6_000)];
                random.nextBytes(piece);
                assertThat(writer.canAppendWithoutBlocking(piece.length)).isTrue();
                writer.write(ByteBuffer.wrap(piece));
                System.arraycopy(piece, 0, expected, position, piece.length);
                position += piece.length;
                if (random.nextBoolean()) {
                    writer.force(problem -> assertThat(problem).isNull());
                    loop.end();
                } else {
                    writer.force();
                }
                assertThat(writer.position()).isEqualTo(position);
            }
            assertThat(writer.canAppendWithoutBlocking(FILE_BYTES)).isFalse();
        }
        assertThat(Arrays.mismatch(Files.readAllBytes(path), expected)).isEqualTo(-1);
        try (BlockWriter buffered = BlockWriter.open(path, position, StandardOpenOption.WRITE)) {
            buffered.lendTo(loop);
            assertThat(buffered.canAppendWithoutBlocking(1))
                    .as("requires direct I/O")
                    .isFalse();
        }
    }

    @Test
    void writer_falls_back_to_blocking_io_if_the_loop_cannot_open_the_file() throws IOException {
        Path path = Files.write(dir.resolve("file"), new byte[FILE_BYTES]);
        try (BlockWriter writer = BlockWriter.open(path, 0, BlockWriter.DIRECT)) {
            writer.lendTo(AsyncDiskIo.NONE);
            assertThat(writer.canAppendWithoutBlocking(1)).isFalse();
            writer.lendTo(new StepwiseLoop());
            assertThat(writer.canAppendWithoutBlocking(1))
                    .as("the write is not retried")
                    .isFalse();
            writer.write(ByteBuffer.wrap(new byte[] {7}));
            writer.force();
        }
        assertThat(Files.readAllBytes(path)).startsWith(7);
    }
}
