package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.testing.ShiftedClock;
import io.latchkey.client.testing.Waiting;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server that is partitioned from its leader still serves reads, but does not respond to pings. */
@Tag("e2e")
class PartitionedServerTest {
    private static final int DELETE = 2;
    private static final int EXISTS = 3;
    private static final int PING = 11;
    private static final int NO_NODE = -101;
    private static final int TIMEOUT_MS = 20_000;

    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger pings = new AtomicInteger();
    private final ShiftedClock clock = new ShiftedClock();
    private ServerSocket socket;
    private LockClient client;

    @BeforeEach
    void start() throws IOException {
        socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread server = new Thread(this::serve, "cut-off server");
        server.setDaemon(true);
        server.start();
        client = LockClient.connect(ClientOptions.builder("127.0.0.1:" + socket.getLocalPort())
                .sessionTimeout(Duration.ofMillis(TIMEOUT_MS))
                .connectTimeout(Waiting.BOUND)
                .clock(clock)
                .build());
    }

    @AfterEach
    void stop() throws IOException {
        socket.close();
        client.close();
    }

    private void serve() {
        while (!socket.isClosed()) {
            try (Socket connection = socket.accept()) {
                serve(
                        new DataInputStream(connection.getInputStream()),
                        new DataOutputStream(connection.getOutputStream()));
            } catch (EOFException | SocketException e) {
                Thread.yield(); // the client has disconnected, or the test has finished
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    private void serve(DataInputStream in, DataOutputStream out) throws IOException {
        in.readNBytes(in.readInt());
        out.writeInt(36);
        out.writeInt(0);
        out.writeInt(TIMEOUT_MS);
        out.writeLong(1);
        out.writeInt(16);
        out.write(new byte[16]);
        while (true) {
            byte[] frame = in.readNBytes(in.readInt());
            int xid = java.nio.ByteBuffer.wrap(frame).getInt();
            int type = java.nio.ByteBuffer.wrap(frame).getInt(Integer.BYTES);
            pings.addAndGet(type == PING ? 1 : 0);
            reads.addAndGet(type == EXISTS ? 1 : 0);
            if (type == EXISTS || type == DELETE) {
                out.writeInt(16);
                out.writeInt(xid);
                out.writeLong(7);
                out.writeInt(NO_NODE);
            }
        }
    }

    private void readAgain(ZkSession session, ServerSession scope) {
        session.submit(ZkRequest.nodeExists("/any", null), scope, outcome -> {
            if (scope.alive()) {
                client.core.onLoop(() -> readAgain(session, scope));
            }
        });
    }

    @Test
    @Tag("trap-14")
    void read_responses_do_not_renew_the_session() throws Exception {
        ZkSession session = client.core.session();
        until("a session is open", () -> session.serverSession() != null);
        ServerSession first = session.serverSession();
        assertThat(first.alive()).isTrue();
        client.core.onLoop(() -> readAgain(session, first));
        clock.fastForwardUntil("the session is no longer known to be alive", () -> !first.alive());
        assertThat(reads.get()).isGreaterThan(10);
    }

    private void deleteAgain(ZkSession session, ServerSession scope) {
        session.submit(ZkRequest.deleteNode("/any", -1), scope, outcome -> {
            if (scope.alive()) {
                client.core.onLoop(() -> deleteAgain(session, scope));
            }
        });
    }

    /** Error responses do not prove that the session is alive, so they must not suppress pings. */
    @Test
    void client_that_receives_only_errors_still_sends_pings() throws Exception {
        ZkSession session = client.core.session();
        until("a session is open", () -> session.serverSession() != null);
        ServerSession first = session.serverSession();
        client.core.onLoop(() -> deleteAgain(session, first));
        clock.fastForwardUntil("a ping arrives or the session expires", () -> pings.get() > 0 || !first.alive());
        assertThat(first.alive()).isTrue();
    }
}
