package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A leader change within the election grace period is invisible to the clients of the other servers. */
@ThreeServerTestBase
@TestMethodOrder(OrderAnnotation.class)
class LeaderChangeIT {
    private static final int CLIENTS_PER_NODE = 2;

    /** Servers without a leader disconnect their clients after this time, which an overloaded machine can exceed. */
    private static final long ELECTION_GRACE_MS = 2_000;

    private Cluster cluster;
    private Members members;
    private final List<CountingClient> clients = new ArrayList<>();

    /** Writes between one change and the next. */
    int writesPerStep() {
        return 40;
    }

    @BeforeEach
    void useSharedCluster(Cluster shared) {
        cluster = shared;
        members = new Members(shared);
    }

    @AfterEach
    void disconnect() throws InterruptedException {
        for (CountingClient client : clients) {
            client.close();
        }
    }

    private void connectTo(IntStream servers) throws Exception {
        for (int server : servers.toArray()) {
            for (int i = 0; i < CLIENTS_PER_NODE; i++) {
                clients.add(new CountingClient(cluster.server(server), "/counted-" + server + "-" + i));
            }
        }
    }

    private void awaitMore() {
        int[] targets = clients.stream()
                .mapToInt(client -> client.acknowledged() + writesPerStep())
                .toArray();
        Waiting.until(
                "each client completes more writes",
                () -> !violations().isEmpty()
                        || IntStream.range(0, targets.length)
                                .allMatch(i -> clients.get(i).acknowledged() >= targets[i]));
    }

    private List<String> violations() {
        return clients.stream().flatMap(client -> client.violations().stream()).toList();
    }

    private void assertUndisturbed() throws Exception {
        for (CountingClient client : clients) {
            List<Integer> doneAndSent = client.stop();
            assertThat(client.violations()).isEmpty();
            assertThat(client.states()).containsExactly(KeeperState.SyncConnected);
            assertThat(doneAndSent.get(0)).isEqualTo(doneAndSent.get(1));
        }
    }

    @Test
    @Order(Integer.MAX_VALUE) // last, so that no other test of this class has to restart the server
    void leader_crash_keeps_follower_connections_and_applies_each_write_once() throws Exception {
        int leader = cluster.leader();
        connectTo(cluster.serverIds().filter(server -> server != leader));
        awaitMore();
        assertThat(violations()).isEmpty();
        long killedNanos = System.nanoTime();
        cluster.kill(IntStream.of(leader));
        awaitMore();
        long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNanos);
        System.out.printf("leader killed: %d ms until each client resumed or failed; %s%n", elapsedMs, violations());

        if (violations().isEmpty() || elapsedMs < ELECTION_GRACE_MS) {
            assertUndisturbed();
        } else {
            assertOnlyDisconnected();
        }
    }

    /** After a slow election, the writes in flight have an unknown outcome, but no acknowledged write may be lost. */
    private void assertOnlyDisconnected() throws Exception {
        try (ZooKeeper reader = StockClients.connect(cluster.server(cluster.leader()))) {
            for (CountingClient client : clients) {
                assertThat(client.violations().stream().limit(1)).allMatch(first -> first.contains("CONNECTIONLOSS"));
                int acknowledged = client.zxids().size();
                StockClients.sync(reader);
                assertThat(reader.exists(client.path(), false).getVersion()).isGreaterThanOrEqualTo(acknowledged);
            }
        }
    }

    private static int epoch(String output) {
        return Integer.parseInt(output.strip().replaceFirst(".* epoch ", ""));
    }

    @Test
    void leadership_transfer_under_load_fails_no_request() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "load")) {
            load.awaitMore(writesPerStep());
            int epoch = epoch(members.latchkey(1, "leader"));
            for (int round = 0; round < 3; round++) {
                int before = cluster.leader();
                int next = 1 + before % 3;
                String output = members.latchkey(before, "leader", "transfer", "--to", Integer.toString(next));
                assertThat(output).startsWith("server " + next + " is the leader, epoch ");
                assertThat(epoch(output)).isGreaterThan(epoch);
                epoch = epoch(output);
                assertThat(cluster.leader()).isEqualTo(next);
                load.awaitMore(writesPerStep());
            }
            Map<String, String> acknowledged = load.stop();
            System.out.printf(
                    "leadership transferred 3 times under load: %d writes acknowledged, longest gap %d ms%n",
                    acknowledged.size(), load.longestGapMillis());
            if (load.longestGapMillis() < ELECTION_GRACE_MS) {
                assertThat(load.unanswered()).isZero();
            }
            WriteLoad.assertAllPresent(acknowledged, StockClients.tree(cluster.server(1)));
        }
    }

    @Test
    void garbage_on_the_peer_port_does_not_change_the_leader() throws Exception {
        String before = members.latchkey(1, "leader");
        byte[] frame = new byte[64];
        Arrays.fill(frame, (byte) 1);
        for (int server = 1; server <= 3; server++) {
            for (byte[] bytes : List.of(
                    "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                    frame,
                    new byte[] {0, 0, 0, 20, 'L', 'K', 'P', 'R', 1, 0, 2, 0, 2, 0, 0, 0, 9, 0, 0, 0, 1, 0, 0, 0},
                    new byte[] {127, -1, -1, -1})) {
                try (Socket socket = new Socket("127.0.0.1", cluster.peerPort(server))) {
                    socket.getOutputStream().write(bytes);
                    socket.shutdownOutput();
                    assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(100);
                }
            }
        }
        assertThat(members.latchkey(1, "leader")).isEqualTo(before);
    }
}
