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

/** An event loop on the thread that has made it. Its writes end when the test says so. */
public final class StepwiseLoop implements AsyncDiskIo {
    private final Thread thread = Thread.currentThread();
    private final Queue<Write> begun = new ArrayDeque<>();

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
                begun.add(new Write(file, blocks, position, ended));
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    /** Of writes that have not ended. */
    public int waiting() {
        return begun.size();
    }

    /** The oldest write ends. */
    public void end() throws IOException {
        Write write = begun.remove();
        write.file().write(write.blocks(), write.position());
        write.ended().accept(null);
    }

    /** The oldest write fails. */
    public void fail(IOException reason) {
        begun.remove().ended().accept(reason);
    }
}
