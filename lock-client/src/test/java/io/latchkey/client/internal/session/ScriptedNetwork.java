package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.net.Network;
import io.latchkey.protocol.ArrayFieldWriter;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A network with a simulated clock. Its servers respond to pings, and the test scripts all other frames. */
final class ScriptedNetwork implements Network {
    static final int TIMEOUT_MS = 10_000;

    private record Timer(long dueMillis, long id, long periodMillis, Runnable task) {}

    private final Queue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::dueMillis).thenComparingLong(Timer::id));
    private final Queue<Link> newLinks = new ArrayDeque<>();
    private final Random random = new Random(1);
    private long nowMillis;
    private long lastId;
    private long connectMillis;

    long nowMillis() {
        return nowMillis;
    }

    void advance(long millis) {
        long end = nowMillis + millis;
        while (!timers.isEmpty() && timers.element().dueMillis() <= end) {
            Timer due = timers.remove();
            nowMillis = due.dueMillis();
            if (due.periodMillis() > 0) {
                timers.add(new Timer(nowMillis + due.periodMillis(), due.id(), due.periodMillis(), due.task()));
            }
            due.task().run();
        }
        nowMillis = end;
    }

    /** Returns the elapsed milliseconds. */
    private long advanceUntil(BooleanSupplier condition) {
        long start = nowMillis;
        while (!condition.getAsBoolean() && nowMillis - start < 10L * TIMEOUT_MS) {
            advance(1);
        }
        assertThat(condition.getAsBoolean())
                .as("the client acts within ten session timeouts")
                .isTrue();
        return nowMillis - start;
    }

    /** Delays new connections, as the TLS handshake of an overloaded server does. */
    void delayNewLinks(long millis) {
        connectMillis = millis;
    }

    int newLinkCount() {
        return newLinks.size();
    }

    Link awaitNewLink() {
        advanceUntil(() -> !newLinks.isEmpty() && newLinks.element().requests > 0);
        return newLinks.remove();
    }

    @Override
    public Runnable schedule(long millis, boolean again, Runnable task) {
        long id = ++lastId;
        timers.add(new Timer(nowMillis + millis, id, again ? millis : 0, task));
        return () -> timers.removeIf(timer -> timer.id() == id);
    }

    @Override
    public boolean offer(Runnable task) {
        return timers.add(new Timer(nowMillis, ++lastId, 0, task));
    }

    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public CompletionStage<List<InetAddress>> lookUp(String host) {
        return CompletableFuture.completedFuture(List.of(InetAddress.getLoopbackAddress()));
    }

    @Override
    public void connect(
            InetSocketAddress address, long timeoutMillis, Consumer<Connection> connected, Consumer<String> failed) {
        Link link = new Link();
        newLinks.add(link);
        schedule(connectMillis, false, () -> connected.accept(link));
    }

    @Override
    public Executor callbackThreads(String name) {
        return Runnable::run;
    }

    @Override
    public Random random() {
        return random;
    }

    @Override
    public void shutdown(long waitMillis) {
        timers.clear();
    }

    /** One connection, with the server's actions. */
    final class Link implements Connection {
        private Consumer<byte[]> reader;
        private Consumer<String> broken;
        private int requests;
        private boolean closed;
        private boolean ignoresPings;
        private int version = ProtocolExtension.VERSION;
        private byte[] lastRequest;

        /** Returns the milliseconds until the next request. */
        long awaitRequest() {
            int before = requests;
            return advanceUntil(() -> requests > before);
        }

        /** Returns the session that the last write, a connect request, resumes, or 0 for a new one. */
        long requestedSession() {
            return ByteBuffer.wrap(lastRequest).getLong(3 * Integer.BYTES + Long.BYTES);
        }

        boolean lastWriteEndsWithClose() {
            return ByteBuffer.wrap(lastRequest).getInt(lastRequest.length - Integer.BYTES)
                    == OpCode.CLOSE_SESSION.type();
        }

        void acceptSession() {
            sendHandshake(TIMEOUT_MS, 1, 0);
            acceptCredentials();
        }

        void acceptHandshake() {
            sendHandshake(TIMEOUT_MS, 1, 0);
        }

        void acceptCredentials() {
            sendReply(Xid.SIGN_IN);
        }

        void reportBehind() {
            sendHandshake(0, 0, ProtocolExtension.BEHIND);
        }

        void rejectCredentials() {
            sendHandshake(TIMEOUT_MS, 1, 0);
            send(new int[] {ErrorCode.AUTH_FAILED.code()}, out -> {
                out.writeInt(Xid.SIGN_IN);
                out.writeLong(0);
            });
        }

        /** Accepts the session with another version of the extension. */
        void acceptSession(int version) {
            this.version = version;
            acceptSession();
        }

        /** Sends an empty push that lacks the fragment flag. */
        void pushUnfragmented() {
            sendReply(Xid.PUSH, 1, ProtocolExtension.FIRST | ProtocolExtension.LAST, 0);
        }

        /** Responds to the last request with success, but without a body. */
        void respondWithoutBody() {
            sendReply(ByteBuffer.wrap(lastRequest).getInt(Integer.BYTES));
        }

        /** Responds to a write with a stat of zeros. */
        void acceptWrite(int xid) {
            sendReply(xid, new int[17]);
        }

        void sendEventOfTransaction(long zxid) {
            send(new int[] {0, 0, 0, 0}, out -> {
                out.writeInt(Xid.EVENT);
                out.writeLong(zxid);
            });
        }

        boolean isClosed() {
            return closed;
        }

        void ignorePings() {
            ignoresPings = true;
        }

        void freeze() {
            reader = bytes -> {};
        }

        void disconnect() {
            broken.accept("closed by the server");
        }

        private void sendHandshake(int timeoutMillis, long sessionId, int... fields) {
            send(fields, out -> {
                out.writeInt(0);
                out.writeInt(timeoutMillis);
                out.writeLong(sessionId);
                out.writeBuffer(new byte[16]);
                out.writeBool(false);
                out.writeInt(ProtocolExtension.MAGIC);
                out.writeInt(version);
            });
        }

        private void sendReply(int xid, int... fields) {
            send(fields, out -> {
                out.writeInt(xid);
                out.writeLong(0);
                out.writeInt(0);
            });
        }

        private void send(int[] fields, Consumer<FieldWriter> header) {
            ArrayFieldWriter out = new ArrayFieldWriter();
            int frame = out.beginFrame();
            header.accept(out);
            IntStream.of(fields).forEach(out::writeInt);
            out.endFrame(frame);
            reader.accept(out.take());
        }

        @Override
        public void listen(Consumer<byte[]> bytes, Consumer<String> whenBroken) {
            reader = bytes;
            broken = whenBroken;
        }

        @Override
        public void write(byte[] bytes) {
            requests++;
            lastRequest = bytes;
            if (ByteBuffer.wrap(bytes).getInt(Integer.BYTES) == Xid.PING && !ignoresPings) {
                offer(() -> sendReply(Xid.PING));
            }
        }

        @Override
        public void close() {
            closed = true;
            listen(bytes -> {}, reason -> {});
        }

        @Override
        public String toString() {
            return "a scripted server";
        }
    }
}
