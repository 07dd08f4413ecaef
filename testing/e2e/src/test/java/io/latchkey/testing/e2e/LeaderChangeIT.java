package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader goes, and clients of the other servers don't notice. */
@ThreeServerTestBase
class LeaderChangeIT {
    private static final int CLIENTS_PER_NODE = 2;

    private Cluster cluster;
    private Members members;
    private final List<CountingClient> clients = new ArrayList<>();

    /** Writes between one change and the next. */
    int some() {
        return 100;
    }

    @BeforeEach
    void start_what_a_test_has_killed(Cluster shared) {
        cluster = shared;
        members = new Members(shared);
    }

    @AfterEach
    void disconnect() throws InterruptedException {
        for (CountingClient client : clients) {
            client.close();
        }
    }

    private void connectTo(IntStream nodes) throws Exception {
        for (int node : nodes.toArray()) {
            for (int i = 0; i < CLIENTS_PER_NODE; i++) {
                clients.add(new CountingClient(cluster.server(node), "/counted-" + node + "-" + i));
            }
        }
    }

    private void awaitMore() {
        int[] wanted = clients.stream()
                .mapToInt(client -> client.acknowledged() + some())
                .toArray();
        Waiting.until(
                "more writes of each client",
                this::mistakes,
                () -> IntStream.range(0, wanted.length)
                        .allMatch(i -> clients.get(i).acknowledged() >= wanted[i]));
    }

    private String mistakes() {
        return clients.stream().map(CountingClient::mistakes).toList().toString();
    }

    private void assertUndisturbed() throws Exception {
        for (CountingClient client : clients) {
            List<Integer> doneAndSent = client.end();
            assertThat(client.mistakes()).isEmpty();
            assertThat(client.states()).containsExactly(KeeperState.SyncConnected);
            assertThat(doneAndSent.get(0)).isEqualTo(doneAndSent.get(1));
        }
    }

    @Test
    void clients_of_the_others_keep_their_connections_and_have_every_answer_once() throws Exception {
        int leader = cluster.leader();
        connectTo(cluster.nodes().filter(node -> node != leader));
        awaitMore();
        cluster.kill(IntStream.of(leader));
        awaitMore();
        assertUndisturbed();
    }

    private static int epoch(String told) {
        return Integer.parseInt(told.strip().replaceFirst(".* epoch ", ""));
    }

    @Test
    void leadership_is_handed_over_under_load_and_no_request_fails() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "load")) {
            load.awaitMore(some());
            int epoch = epoch(members.latchkey(1, "leader"));
            for (int round = 0; round < 3; round++) {
                int before = cluster.leader();
                int next = 1 + before % 3;
                String told = members.latchkey(before, "leader", "transfer", "--to", Integer.toString(next));
                assertThat(told).startsWith("server " + next + " is the leader, epoch ");
                assertThat(epoch(told)).isGreaterThan(epoch);
                epoch = epoch(told);
                assertThat(cluster.leader()).isEqualTo(next);
                load.awaitMore(some());
            }
            Map<String, String> acknowledged = load.end();
            System.out.printf(
                    "leadership handed over 3 times under load: %d writes acknowledged, longest gap %d ms%n",
                    acknowledged.size(), load.longestGapMillis());
            assertThat(load.unanswered()).isZero();
            WriteLoad.assertAllThere(acknowledged, StockClients.tree(cluster.server(1)));
        }
    }

    @Test
    void a_stranger_at_the_peer_port_changes_nothing() throws Exception {
        String before = members.latchkey(1, "leader");
        byte[] frame = new byte[64];
        Arrays.fill(frame, (byte) 1);
        for (int node = 1; node <= 3; node++) {
            for (byte[] bytes : List.of(
                    "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                    frame,
                    new byte[] {0, 0, 0, 20, 'L', 'K', 'P', 'R', 1, 0, 2, 0, 2, 0, 0, 0, 9, 0, 0, 0, 1, 0, 0, 0},
                    new byte[] {127, -1, -1, -1})) {
                try (Socket stranger = new Socket("127.0.0.1", cluster.peerPort(node))) {
                    stranger.getOutputStream().write(bytes);
                    stranger.shutdownOutput();
                    assertThat(stranger.getInputStream().readAllBytes()).hasSizeLessThan(100);
                }
            }
        }
        assertThat(members.latchkey(1, "leader")).isEqualTo(before);
    }
}
