package io.latchkey.client.internal.net;

import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.session.MonotonicClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A network on a JDK selector, with a daemon thread named {@code latchkey-client}. */
public final class SelectorNetwork implements Network {
    private static final Logger LOG = LoggerFactory.getLogger(SelectorNetwork.class);
    private static final int READ_BYTES = 64 * 1024;
    /** The number of consecutive tasks before sockets and timers are served. */
    private static final int TASKS_MAX = 1_024;

    final Selector selector;
    private final Thread thread = new Thread(this::run, "latchkey-client");
    private final DnsResolver lookups = new DnsResolver(this);
    private final Timers timers = new Timers(MonotonicClock.system());
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** Whether the selector is awake or has been woken. Avoids a system call per wakeup. */
    private final AtomicBoolean awake = new AtomicBoolean(true);

    private final Random random = new SecureRandom();
    private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(READ_BYTES);
    private volatile boolean stopping;
    private volatile boolean stopped;

    /** Starts the thread. */
    public SelectorNetwork() {
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open a selector for the client's connections", e);
        }
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public boolean offer(Runnable task) {
        if (stopped) {
            return false;
        }
        tasks.add(task);
        if (stopped && tasks.remove(task)) {
            return false; // The thread exited before it could take this task.
        }
        if (awake.compareAndSet(false, true)) {
            selector.wakeup();
        }
        return true;
    }

    @Override
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    @Override
    public Runnable schedule(long millis, boolean again, Runnable task) {
        return timers.add(millis, again, task);
    }

    @Override
    public CompletionStage<List<InetAddress>> lookUp(String host) {
        return lookups.lookUp(host);
    }

    @Override
    public void connect(
            InetSocketAddress address, long timeoutMillis, Consumer<Connection> connected, Consumer<String> failed) {
        SocketConnection.open(this, address, timeoutMillis, connected, failed);
    }

    @Override
    public Executor callbackThreads(String name) {
        return new CallbackThreads(name);
    }

    @Override
    public ExitWatch watchExit(Runnable onExit, Consumer<String> onMainFailed) {
        return JvmExitWatch.start(onExit, onMainFailed);
    }

    @Override
    public Runnable beforeHalt(Runnable action) {
        return LastShutdownHook.register(action);
    }

    @Override
    public Random random() {
        return random;
    }

    private void run() {
        try (selector) {
            while (!stopping) {
                turn();
            }
            for (SelectionKey key : selector.keys()) {
                ((SocketConnection) key.attachment()).close();
            }
        } catch (IOException e) {
            LOG.error("the client's selector failed; the client cannot reconnect", e);
        } finally {
            stopped = true;
            runTasks(Integer.MAX_VALUE);
        }
    }

    private void turn() throws IOException {
        awake.set(false);
        if (tasks.isEmpty()) {
            selector.select(timers.idleMillis());
        } else {
            selector.selectNow();
        }
        awake.set(true);
        for (SelectionKey key : selector.selectedKeys()) {
            guarded(((SocketConnection) key.attachment())::onReady);
        }
        selector.selectedKeys().clear();
        for (Runnable due = timers.pollDue(); due != null; due = timers.pollDue()) {
            guarded(due);
        }
        runTasks(TASKS_MAX);
    }

    private void runTasks(int max) {
        for (int i = 0; i < max; i++) {
            Runnable task = tasks.poll();
            if (task == null) {
                return;
            }
            guarded(task);
        }
    }

    private static void guarded(Runnable task) {
        try {
            task.run();
        } catch (OutOfMemoryError e) {
            LOG.error("a client task failed because the heap is exhausted", e);
        } catch (RuntimeException | Error e) {
            LOG.error("a client task failed unexpectedly; please report this as a bug", e);
        }
    }

    /** Returns the buffer for the current read. */
    ByteBuffer readBuffer() {
        return readBuffer.clear();
    }

    @Override
    public void shutdown(long waitMillis) {
        stopping = true;
        selector.wakeup();
        try {
            thread.join(waitMillis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            LOG.debug("the client's thread did not stop in time");
        }
    }

    /** A single-threaded timer queue. */
    private static final class Timers {
        private static final int NEVER_MILLIS = 0;

        /** Compares times by their difference, since the clock may overflow. */
        private static final Comparator<Timer> EARLIEST =
                (a, b) -> Long.signum(a.dueNanos != b.dueNanos ? a.dueNanos - b.dueNanos : a.number - b.number);

        private final MonotonicClock clock;
        /** Most timers are cancelled, which would take linear time in a heap. */
        private final NavigableSet<Timer> timers = new TreeSet<>(EARLIEST);

        private long created;

        Timers(MonotonicClock clock) {
            this.clock = clock;
        }

        private static final class Timer {
            final long number;
            final Runnable task;
            final long periodNanos;
            long dueNanos;

            Timer(long number, Runnable task, long dueNanos, long periodNanos) {
                this.number = number;
                this.task = task;
                this.dueNanos = dueNanos;
                this.periodNanos = periodNanos;
            }
        }

        /** Schedules a task and returns a task that cancels it. */
        Runnable add(long millis, boolean again, Runnable task) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(Math.max(1, millis));
            Timer timer = new Timer(created++, task, clock.nanos() + nanos, again ? nanos : 0);
            timers.add(timer);
            return () -> timers.remove(timer);
        }

        /** Returns the next due task, or null. A periodic task is rescheduled from now, however late it is. */
        @Nullable
        Runnable pollDue() {
            Timer next = timers.isEmpty() ? null : timers.first();
            long now = clock.nanos();
            if (next == null || next.dueNanos - now > 0) {
                return null;
            }
            timers.remove(next);
            if (next.periodNanos > 0) {
                next.dueNanos = now + next.periodNanos;
                timers.add(next);
            }
            return next.task;
        }

        /** Returns the selector timeout: at least 1, or 0 to wait indefinitely. */
        long idleMillis() {
            Timer next = timers.isEmpty() ? null : timers.first();
            return next == null
                    ? NEVER_MILLIS
                    : Math.max(1, TimeUnit.NANOSECONDS.toMillis(next.dueNanos - clock.nanos() + 999_999));
        }
    }

    /** A socket of a {@link SelectorNetwork}, from connecting to closing. */
    private static final class SocketConnection implements Connection {
        /** The number of consecutive reads before other connections are served. */
        private static final int READS_MAX = 16;

        private final SelectorNetwork network;
        private final InetSocketAddress address;
        private final SocketChannel channel;
        private final Deque<ByteBuffer> unsent = new ArrayDeque<>();
        private @Nullable SelectionKey key;
        private @Nullable Runnable timeout;
        private Consumer<Connection> connected;
        private Consumer<byte[]> reader = bytes -> {};
        private Consumer<String> broken;
        private boolean open = true;

        private SocketConnection(
                SelectorNetwork network,
                InetSocketAddress address,
                SocketChannel channel,
                Consumer<Connection> connected,
                Consumer<String> failed) {
            this.network = network;
            this.address = address;
            this.channel = channel;
            this.connected = connected;
            this.broken = failed;
        }

        static void open(
                SelectorNetwork network,
                InetSocketAddress address,
                long timeoutMillis,
                Consumer<Connection> connected,
                Consumer<String> failed) {
            SocketChannel channel;
            try {
                channel = SocketChannel.open();
            } catch (IOException e) {
                network.offer(() -> failed.accept("cannot open a socket: " + e.getMessage()));
                return;
            }
            SocketConnection opened = new SocketConnection(network, address, channel, connected, failed);
            try {
                channel.configureBlocking(false);
                channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
                boolean atOnce = channel.connect(address);
                opened.key = channel.register(network.selector, atOnce ? 0 : SelectionKey.OP_CONNECT, opened);
                opened.timeout = network.schedule(
                        timeoutMillis, false, () -> opened.fail("connection timed out after " + timeoutMillis + " ms"));
                if (atOnce) {
                    network.offer(opened::finishConnect);
                }
            } catch (IOException | RuntimeException e) { // A RuntimeException indicates an invalid address.
                network.offer(() -> opened.fail(describe(e)));
            }
        }

        /** Handles readiness reported by the selector. */
        void onReady() {
            SelectionKey now = key;
            if (now == null || !now.isValid()) {
                return;
            }
            if (now.isConnectable()) {
                finishConnect();
                return;
            }
            if (now.isWritable()) {
                flush();
            }
            if (open && now.isReadable()) {
                read();
            }
        }

        private void finishConnect() {
            try {
                if (!open || !channel.finishConnect()) {
                    return;
                }
            } catch (IOException e) {
                fail(describe(e));
                return;
            }
            if (timeout != null) {
                timeout.run();
            }
            updateInterestOps(0);
            connected.accept(this);
        }

        @Override
        public void listen(Consumer<byte[]> bytes, Consumer<String> broken) {
            this.reader = bytes;
            this.broken = broken;
            updateInterestOps(SelectionKey.OP_READ);
        }

        private void updateInterestOps(int ops) {
            if (open && key != null) {
                key.interestOps(ops);
            }
        }

        private void read() {
            for (int i = 0; open && i < READS_MAX; i++) {
                ByteBuffer buffer = network.readBuffer();
                int count;
                try {
                    count = channel.read(buffer);
                } catch (IOException e) {
                    fail(describe(e));
                    return;
                }
                if (count < 0) {
                    fail("closed by the server");
                } else if (count > 0) {
                    byte[] bytes = new byte[count];
                    buffer.flip().get(bytes);
                    reader.accept(bytes);
                }
                if (count < buffer.capacity()) {
                    return;
                }
            }
        }

        @Override
        public void write(byte[] bytes) {
            if (open) {
                unsent.add(ByteBuffer.wrap(bytes));
                if (unsent.size() == 1) {
                    flush();
                }
            }
        }

        private void flush() {
            try {
                for (ByteBuffer next = unsent.peek(); next != null; next = unsent.peek()) {
                    channel.write(next);
                    if (next.hasRemaining()) {
                        updateInterestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
                        return;
                    }
                    unsent.remove();
                }
                updateInterestOps(SelectionKey.OP_READ);
            } catch (IOException e) {
                network.offer(() -> fail(describe(e))); // Deferred, since the caller may be in the middle of a write.
            }
        }

        private void fail(String reason) {
            if (open) {
                close();
                broken.accept(reason);
            }
        }

        @Override
        public void close() {
            if (!open) {
                return;
            }
            open = false;
            unsent.clear();
            if (timeout != null) {
                timeout.run();
            }
            try {
                channel.close();
            } catch (IOException e) {
                unsent.clear(); // The connection is gone either way.
            }
        }

        private static String describe(Exception e) {
            return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        }

        @Override
        public String toString() {
            return String.valueOf(address);
        }
    }
}
