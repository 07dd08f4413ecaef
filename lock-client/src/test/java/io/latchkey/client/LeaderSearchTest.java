package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.testing.ShiftedClock;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A lock client prefers to connect to the leader, as long as its session has enough time left and the leader is writable. */
class LeaderSearchTest {
    private static final int TIMEOUT_MS = 600_000;
    private static final int MAGIC = 0x4c4b4559;
    private static final int STOCK_HANDSHAKE_BYTES = 45;

    private final List<Server> servers = new ArrayList<>();
    private final ShiftedClock clock = new ShiftedClock();
    private Duration roundTrip = Duration.ZERO;
    private LockClient client;

    @AfterEach
    void stop() throws IOException {
        servers.forEach(server -> server.unresponsive = false);
        client.close();
        for (Server server : servers) {
            server.socket.close();
        }
    }

    /**
     * A fake server that opens sessions and sends empty responses. A follower redirects clients that seek the leader.
     */
    private static final class Server {
        final ServerSocket socket;
        final boolean leads;
        final Runnable onHandshake;
        final List<Integer> preferences = new CopyOnWriteArrayList<>();
        final AtomicInteger requestCount = new AtomicInteger();
        volatile boolean unresponsive;
        volatile boolean readOnly;

        Server(boolean leads, Runnable onHandshake) {
            this.leads = leads;
            this.onHandshake = onHandshake;
            try {
                socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            daemon(this::accept);
        }

        private static void daemon(Runnable task) {
            Thread thread = new Thread(task, "server that sends away");
            thread.setDaemon(true);
            thread.start();
        }

        private void accept() {
            while (!socket.isClosed()) {
                try {
                    Socket connection = socket.accept();
                    daemon(() -> serve(connection));
                } catch (IOException e) {
                    return; // the test has finished
                }
            }
        }

        private void serve(Socket connection) {
            try (connection) {
                DataInputStream in = new DataInputStream(connection.getInputStream());
                DataOutputStream out = new DataOutputStream(connection.getOutputStream());
                if (open(in, out)) {
                    respond(in, out);
                }
            } catch (IOException e) {
                Thread.yield(); // the client has disconnected
            }
        }

        private boolean open(DataInputStream in, DataOutputStream out) throws IOException {
            in.readInt();
            in.readNBytes(STOCK_HANDSHAKE_BYTES);
            assertThat(in.readInt()).isEqualTo(MAGIC);
            assertThat(in.readInt()).isEqualTo(4);
            int preference = in.readInt();
            preferences.add(preference);
            onHandshake.run();
            boolean redirect = preference == 1 && !leads;
            out.writeInt(49);
            out.writeInt(0);
            out.writeInt(redirect ? 0 : TIMEOUT_MS);
            out.writeLong(redirect ? 0 : 1);
            out.writeInt(16);
            out.write(new byte[16]);
            out.writeBoolean(false);
            out.writeInt(MAGIC);
            out.writeInt(2);
            out.writeInt(redirect ? 1 : 0);
            return !redirect;
        }

        private void respond(DataInputStream in, DataOutputStream out) throws IOException {
            while (true) {
                DataInputStream frame = new DataInputStream(new ByteArrayInputStream(in.readNBytes(in.readInt())));
                requestCount.incrementAndGet();
                if (!unresponsive) {
                    out.writeInt(16);
                    out.writeInt(frame.readInt());
                    out.writeLong(1);
                    boolean rejects = readOnly && frame.readInt() == OpCode.DELETE.type();
                    out.writeInt(rejects ? ErrorCode.NOT_READ_ONLY.code() : 0);
                }
            }
        }
    }

    private void connect(boolean... leading) {
        for (boolean leads : leading) {
            servers.add(new Server(leads, () -> clock.jump(roundTrip)));
        }
        client = LockClient.connect(ClientOptions.builder(servers.stream()
                        .map(server -> "127.0.0.1:" + server.socket.getLocalPort())
                        .collect(Collectors.joining(",")))
                .sessionTimeout(Duration.ofMillis(TIMEOUT_MS))
                .connectTimeout(Waiting.BOUND)
                .clock(clock)
                .build());
    }

    @Test
    void client_tries_each_follower_at_most_once_before_reaching_the_leader() {
        connect(false, false, true, false, false);
        assertThat(servers.get(2).preferences).hasSize(1);
        assertThat(servers).allSatisfy(server -> assertThat(server.preferences).hasSizeLessThanOrEqualTo(1));
    }

    @Test
    void client_accepts_any_server_if_none_is_the_leader() {
        connect(false, false, false);
        assertThat(servers.stream().flatMap(server -> server.preferences.stream()))
                .as("two rounds over three possible leaders")
                .containsExactlyInAnyOrder(1, 1, 1, 1, 0);
    }

    @Test
    void distant_client_accepts_the_third_server() {
        roundTrip = Duration.ofMillis(300);
        connect(false, false, false, false, false);
        assertThat(servers.stream().flatMap(server -> server.preferences.stream()))
                .containsExactlyInAnyOrder(1, 1, 0);
    }

    @Test
    void client_with_a_single_server_sends_no_leader_preference() {
        connect(false);
        assertThat(servers.get(0).preferences).containsExactly(0);
    }

    @Test
    void session_close_to_expiry_reconnects_to_any_available_server() throws Exception {
        connect(true, false);
        Server leader = servers.get(0);
        Server other = servers.get(1);
        leader.unresponsive = true;
        int before = leader.requestCount.get();
        clock.jump(Duration.ofMillis(TIMEOUT_MS / 3 + 1));
        until("the client probes the leader", () -> leader.requestCount.get() > before);
        clock.jump(Duration.ofMillis(TIMEOUT_MS / 3 + 1));
        until("the client tries the other server", () -> other.preferences.contains(0));
        until("the client is connected", () -> client.state() == ConnectionState.CONNECTED);
        assertThat(leader.preferences).hasSize(1);
    }

    @Test
    void rejected_writes_follow_the_session_to_a_writable_server_in_order() throws Exception {
        connect(true, false, false);
        ServerSession session = client.core.session().serverSession();
        servers.get(0).readOnly = true;
        servers.get(1).readOnly = true;

        assertThat(write(3)).containsExactly("0 OK", "1 OK", "2 OK");
        assertThat(client.core.session().serverSession()).isSameAs(session);
    }

    @Test
    void client_tries_each_server_once_per_search_if_all_are_read_only() throws Exception {
        connect(true, false, false);
        servers.forEach(server -> server.readOnly = true);
        int before = connectionCount();
        for (int i = 0; i < 10; i++) {
            assertThat(write(1)).containsExactly("0 READ_ONLY");
        }
        assertThat(connectionCount()).isEqualTo(before + 2);

        servers.get(0).readOnly = false;
        clock.jump(Duration.ofSeconds(30));
        assertThat(write(1)).containsExactly("0 OK");
    }

    @Test
    void client_stays_on_its_only_server_if_that_is_read_only() throws Exception {
        connect(true);
        servers.get(0).readOnly = true;

        assertThat(write(1)).containsExactly("0 READ_ONLY");
        assertThat(connectionCount()).isOne();
    }

    private int connectionCount() {
        return servers.stream().mapToInt(server -> server.preferences.size()).sum();
    }

    /** Pipelines writes whose responses have no body, and returns their numbers and results in completion order. */
    private List<String> write(int count) throws Exception {
        List<String> results = new CopyOnWriteArrayList<>();
        client.core.onLoop(() -> IntStream.range(0, count)
                .forEach(i -> client.core
                        .session()
                        .submit(
                                ZkRequest.deleteNode("/a", -1),
                                null,
                                outcome -> results.add(i + " " + outcome.code()))));
        until("all writes have completed", () -> results.size() == count);
        return results;
    }
}
