package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An event loop on the creating thread, whose writes the test completes manually. */
public final class StepwiseLoop implements AsyncDiskIo {
    private final Thread thread = Thread.currentThread();
    private final Queue<Write> pending = new ArrayDeque<>();

    private record Write(FileChannel file, ByteBuffer blocks, long position, Consumer<@Nullable IOException> ended) {}

    @Override
    public boolean isCurrentThread() {
        return Thread.currentThread() == thread;
    }

    @Override
    public AsyncFile open(Path path) throws IOException {
        FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE);
        return new AsyncFile() {
            @Override
            public void write(ByteBuffer blocks, long position, Consumer<@Nullable IOException> ended) {
                pending.add(new Write(file, blocks, position, ended));
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    /** Returns the number of pending writes. */
    public int waiting() {
        return pending.size();
    }

    /** Completes the oldest write. */
    public void end() throws IOException {
        Write write = pending.remove();
        write.file().write(write.blocks(), write.position());
        write.ended().accept(null);
    }

    /** Fails the oldest write. */
    public void fail(IOException reason) {
        pending.remove().ended().accept(reason);
    }
}
