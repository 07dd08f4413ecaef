package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.server.platform.IoUringDiskIo;
import io.latchkey.zab.storage.AsyncFile;
import io.netty.channel.uring.IoUring;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real io_uring writes. Without io_uring, a thread writes the journal and these tests are skipped. */
class IoUringDiskIoTest {
    private static final int BLOCK_BYTES = 4096;
    private static final int BLOCKS = 64;

    @TempDir
    Path dir;

    private Vertx vertx;
    private IoUringDiskIo rings;

    @BeforeEach
    void open() {
        assumeTrue(IoUring.isAvailable(), () -> "no io_uring: " + IoUring.unavailabilityCause());
        vertx = Vertx.builder()
                .with(new VertxOptions().setEventLoopPoolSize(2))
                .withTransport(Transport.IO_URING)
                .build();
        rings = await(IoUringDiskIo.open(vertx));
    }

    @AfterEach
    void close() {
        if (vertx != null) {
            await(rings.close());
            await(vertx.close());
        }
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    /** Runs the action on the next event loop, in round-robin order. */
    private <T> T onLoop(Callable<T> action) {
        Promise<T> result = Promise.promise();
        ((VertxInternal) vertx).createEventLoopContext().runOnContext(ignored -> {
            try {
                result.complete(action.call());
            } catch (Exception e) {
                result.fail(e);
            }
        });
        return await(result.future());
    }

    private Future<Void> write(AsyncFile file, ByteBuffer blocks, long position) {
        Promise<Void> written = Promise.promise();
        file.write(blocks, position, problem -> {
            if (problem == null && rings.isCurrentThread()) {
                written.complete();
            } else {
                written.fail(problem == null ? new IOException("completed on another thread") : problem);
            }
        });
        assertThat(written.future().isComplete())
                .as("the write completes asynchronously")
                .isFalse();
        return written.future();
    }

    /** Without a context, a thread has no context class loader, which the journal requires on JDK 20 and later. */
    @Test
    void opening_completes_on_the_calling_context_if_another_loop_registers_last() {
        CompletableFuture<Void> listening = new CompletableFuture<>();
        Future<Boolean> sameContext = onLoop(() -> {
            Context caller = vertx.getOrCreateContext();
            for (EventExecutor loop : ((VertxInternal) vertx).nettyEventLoopGroup()) {
                if (!loop.inEventLoop()) {
                    loop.execute(listening::join);
                }
            }
            return IoUringDiskIo.open(vertx).compose(opened -> {
                boolean same = caller.equals(Vertx.currentContext());
                return opened.close().map(same);
            });
        });
        listening.complete(null);

        assertThat(await(sameContext)).isTrue();
    }

    @Test
    void writes_from_all_event_loops_reach_the_same_file() throws IOException {
        Path path = Files.write(dir.resolve("a+b 100%"), new byte[BLOCKS * BLOCK_BYTES]);
        byte[] expected = new byte[BLOCKS * BLOCK_BYTES];
        new Random(1).nextBytes(expected);
        ByteBuffer blocks = ByteBuffer.allocateDirect(expected.length + BLOCK_BYTES)
                .alignedSlice(BLOCK_BYTES)
                .limit(expected.length)
                .put(0, expected);
        AsyncFile file = rings.open(path);
        for (int i = 0; i < BLOCKS; i++) {
            int at = i * BLOCK_BYTES;
            ByteBuffer one = blocks.duplicate().position(at).limit(at + BLOCK_BYTES);
            await(onLoop(() -> write(file, one, at)));
        }
        file.close();
        assertThat(Arrays.mismatch(Files.readAllBytes(path), expected)).isEqualTo(-1);
        assertThat(rings.isCurrentThread()).as("on another thread").isFalse();
    }

    @Test
    void failed_open_and_write_are_reported_and_the_next_write_succeeds() throws IOException {
        assertThatThrownBy(() -> rings.open(dir.resolve("none")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("No such file");
        Path path = Files.write(dir.resolve("file"), new byte[BLOCK_BYTES]);
        AsyncFile file = rings.open(path);
        ByteBuffer block = ByteBuffer.allocateDirect(2 * BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
        block.put(0, (byte) 7).limit(BLOCK_BYTES);
        assertThatThrownBy(() -> await(onLoop(() -> write(file, block.duplicate(), 1))))
                .as("unaligned offset")
                .hasMessageContaining("Invalid argument");
        await(onLoop(() -> write(file, block.duplicate(), 0)));
        file.close();
        assertThat(Files.readAllBytes(path)).startsWith(7);
    }
}
