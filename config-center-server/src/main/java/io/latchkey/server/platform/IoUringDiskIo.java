package io.latchkey.server.platform;

import io.latchkey.zab.storage.AsyncDiskIo;
import io.latchkey.zab.storage.AsyncFile;
import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.unix.Buffer;
import io.netty.channel.unix.Errors;
import io.netty.channel.unix.FileDescriptor;
import io.netty.channel.uring.IoUringIoEvent;
import io.netty.channel.uring.IoUringIoHandle;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringIoHandlerConfig;
import io.netty.channel.uring.IoUringIoOps;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ThreadAwareExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.lang.ref.Reference;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Holds one {@link DiskRing} per Vert.x event loop. Empty if the event loops do not use io_uring. */
public final class IoUringDiskIo implements AsyncDiskIo {
    private final Map<Thread, Ring> rings = new ConcurrentHashMap<>();

    private IoUringDiskIo() {}

    /** Creates the rings, which stay registered until {@link #close}. The future completes on the calling context. */
    public static Future<IoUringDiskIo> open(Vertx vertx) {
        IoUringDiskIo rings = new IoUringDiskIo();
        List<Future<Void>> all = new ArrayList<>();
        for (EventExecutor each : ((VertxInternal) vertx).nettyEventLoopGroup()) {
            if (each instanceof IoEventLoop loop && loop.isCompatible(IoUringIoHandle.class)) {
                all.add(rings.add(loop));
            }
        }
        // Otherwise startup would continue on the last loop to register, outside the verticle and its class loader.
        Promise<IoUringDiskIo> opened = ((VertxInternal) vertx).promise();
        Future.all(all).map(rings).onComplete(opened);
        return opened.future();
    }

    private Future<Void> add(IoEventLoop loop) {
        Promise<Void> added = Promise.promise();
        DiskRing disk = new DiskRing();
        loop.register(disk).addListener(done -> {
            if (done.isSuccess()) {
                rings.put(Thread.currentThread(), new Ring(loop, (IoRegistration) done.getNow(), disk));
                added.complete();
            } else {
                added.fail(done.cause());
            }
        });
        return added.future();
    }

    private record Ring(IoEventLoop loop, IoRegistration registration, DiskRing disk) {}

    @Override
    public boolean isCurrentThread() {
        return rings.containsKey(Thread.currentThread());
    }

    private Ring here() {
        return Objects.requireNonNull(
                rings.get(Thread.currentThread()), "the current thread is not an io_uring event loop");
    }

    @Override
    public AsyncFile open(Path path) throws IOException {
        return new RingFile(FileOpener.of(path));
    }

    /** A file that any of the event loops may write to. */
    private final class RingFile implements AsyncFile {
        private final FileDescriptor file;

        RingFile(FileDescriptor file) {
            this.file = file;
        }

        @Override
        public void write(ByteBuffer blocks, long position, Consumer<@Nullable IOException> ended) {
            Ring ring = here();
            ring.disk().write(ring.registration(), file, blocks, position, ended);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** Closes the rings. Call only after the last write has completed. */
    public Future<?> close() {
        List<Future<Void>> all = new ArrayList<>();
        for (Ring ring : List.copyOf(rings.values())) {
            Promise<Void> closed = Promise.promise();
            all.add(closed.future());
            ring.loop().execute(() -> {
                rings.remove(Thread.currentThread());
                ring.registration().cancel();
                closed.complete();
            });
        }
        return Future.all(all);
    }

    /**
     * Opens a file for a {@link DiskRing} through a dedicated io_uring, because Java does not expose the descriptors of
     * the files it opens.
     */
    private static final class FileOpener implements IoUringIoHandle {
        private static final int ENTRIES = 8;

        // Values from linux/io_uring.h and fcntl.h.
        private static final byte OPEN = 18;
        private static final int RELATIVE_TO_DIRECTORY = -100;
        private static final int WRITE_ONLY_AND_SYNC = 0x1001;
        private static final int CLOSE_ON_EXEC = 0x80000;
        /** The values of O_DIRECT on x86 and ARM. Each means O_DIRECTORY on the other architecture. */
        private static final List<Integer> O_DIRECT_VALUES = List.of(0x4000, 0x10000);

        private static final int NO_DIRECTORY = -20;

        private @Nullable Integer opened;

        private FileOpener() {}

        /** Opens the file for direct, synchronous writes that bypass the page cache. */
        static FileDescriptor of(Path path) throws IOException {
            IoHandler ring = ring();
            try {
                int file = NO_DIRECTORY;
                for (int way : O_DIRECT_VALUES) {
                    if (file == NO_DIRECTORY) {
                        file = new FileOpener().open(path, way, ring);
                    }
                }
                if (file < 0) {
                    throw Errors.newIOException("open " + path, file);
                }
                return new FileDescriptor(file);
            } finally {
                ring.prepareToDestroy();
                ring.destroy();
            }
        }

        private static IoHandler ring() throws IOException {
            try {
                IoHandler ring = IoUringIoHandler.newFactory(new IoUringIoHandlerConfig().setRingSize(ENTRIES))
                        .newHandler(new CallerThreadExecutor(Thread.currentThread()));
                ring.initialize();
                return ring;
            } catch (RuntimeException e) { // For example, the process is out of file descriptors.
                throw new IOException("cannot create an io_uring instance to open the file", e);
            }
        }

        private int open(Path path, int way, IoHandler ring) throws IOException {
            byte[] name = bytes(path);
            ByteBuffer text = ByteBuffer.allocateDirect(name.length + 1).put(0, name);
            int options = WRITE_ONLY_AND_SYNC | CLOSE_ON_EXEC | way;
            try {
                ring.register(this).submit(DiskRing.operation(OPEN, RELATIVE_TO_DIRECTORY, 0, text, 0, options));
                while (opened == null) {
                    ring.run(UNTIL_IT_ENDS);
                }
                return opened;
            } catch (Exception e) { // Thrown by the ring.
                throw new IOException("cannot open " + path, e);
            } finally {
                Reference.reachabilityFence(text); // Keep the buffer alive until the kernel has read it.
            }
        }

        /** Returns the raw on-disk bytes of the path, in any encoding. Only the path's URI exposes them. */
        private static byte[] bytes(Path path) {
            String uri = path.toUri().getRawPath();
            return URLDecoder.decode(uri.replace("+", "%2B"), StandardCharsets.ISO_8859_1)
                    .getBytes(StandardCharsets.ISO_8859_1);
        }

        @Override
        public void handle(IoRegistration registration, IoEvent end) {
            opened = ((IoUringIoEvent) end).res();
        }

        @Override
        public void close() {
            // The ring is closed by its creator.
        }

        /** Binds the ring to the thread that opens the file. */
        private record CallerThreadExecutor(Thread thread) implements ThreadAwareExecutor {
            @Override
            public boolean isExecutorThread(Thread one) {
                return one == thread;
            }

            @Override
            public void execute(Runnable command) {
                command.run();
            }
        }

        private static final IoHandlerContext UNTIL_IT_ENDS = new IoHandlerContext() {
            @Override
            public boolean canBlock() {
                return true;
            }

            @Override
            public long delayNanos(long now) {
                return 0;
            }

            @Override
            public long deadlineNanos() {
                return -1;
            }
        };
    }

    /**
     * Submits asynchronous disk writes on the io_uring that the event loop also uses for its sockets. Confined to the
     * event loop; supports one write at a time.
     */
    private static final class DiskRing implements IoUringIoHandle {
        /** Opcode from linux/io_uring.h. */
        private static final byte WRITE = 23;

        private @Nullable IntConsumer waiting;

        /** See {@link AsyncFile#write}. */
        void write(
                IoRegistration ring,
                FileDescriptor file,
                ByteBuffer blocks,
                long position,
                Consumer<@Nullable IOException> ended) {
            int length = blocks.remaining();
            waiting = written -> {
                if (written == length) {
                    ended.accept(null);
                } else if (written > 0) {
                    write(ring, file, blocks.position(blocks.position() + written), position + written, ended);
                } else {
                    ended.accept(
                            written == 0
                                    ? new IOException("zero bytes written")
                                    : Errors.newIOException("write", written));
                }
            };
            ring.submit(operation(WRITE, file.intValue(), position, blocks, length, 0));
        }

        static IoUringIoOps operation(byte what, int file, long position, ByteBuffer bytes, int length, int options) {
            long address = Buffer.memoryAddress(bytes) + bytes.position();
            short none = 0;
            return new IoUringIoOps(
                    what, (byte) 0, none, file, position, address, length, options, 0L, none, none, 0, 0L);
        }

        @Override
        public void handle(IoRegistration ring, IoEvent end) {
            IntConsumer notified = waiting;
            if (notified != null) {
                waiting = null;
                notified.accept(((IoUringIoEvent) end).res());
            }
        }

        @Override
        public void close() {
            // The event loop's ring stays open.
        }
    }
}
