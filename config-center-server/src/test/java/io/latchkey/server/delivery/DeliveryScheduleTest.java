package io.latchkey.server.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.tree.DataTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Clients connect, acknowledge, move and disconnect on three servers with unreliable links, in thousands of random
 * schedules. Once gossip has settled, every server must have each client's latest acknowledgment.
 */
@Tag("e2e")
class DeliveryScheduleTest {
    private static final int SERVERS = 3;
    private static final int CLIENTS = 4;
    private static final int STEPS = 60;
    private static final int SCHEDULES = 3_000;

    /** Bugs that the test injects. */
    private enum Mutation {
        NONE,
        /** Sends only new changes after a link was down. */
        NO_RESYNC_AFTER_LINK_LOSS,
        /** Drops a gossip message. */
        DROPS_A_MESSAGE,
        /** Ignores the loss of a link. */
        IGNORES_LINK_LOSS
    }

    /**
     * A client's actual state, regardless of what the servers have recorded.
     *
     * @param server 0 if the client is disconnected
     */
    private record ClientState(int server, ConfigSubscriber subscriber, SubscriberPresence presence, long zxid) {}

    /** Three servers and one random schedule. */
    private static final class Simulation {
        private final Random random;
        private final Mutation mutation;
        private final Map<Integer, DeliveryTable> tables = new HashMap<>();
        private final Map<Integer, DeliveryGossip> exchanges = new HashMap<>();
        private final Map<List<Integer>, Long> links = new HashMap<>();
        private final Map<Integer, ClientState> clients = new TreeMap<>();
        private long now = 1_000;
        private long zxid = 1;
        private long connections = 1;

        Simulation(long seed, Mutation mutation) {
            this.random = new Random(seed);
            this.mutation = mutation;
            for (int server = 1; server <= SERVERS; server++) {
                DeliveryTable table = new DeliveryTable(() -> now);
                tables.put(server, table);
                exchanges.put(server, new DeliveryGossip(table));
            }
        }

        private static List<Integer> pair(int a, int b) {
            return List.of(Math.min(a, b), Math.max(a, b));
        }

        private void step() {
            now++;
            int client = 1 + random.nextInt(CLIENTS);
            int server = 1 + random.nextInt(SERVERS);
            int other = 1 + (server + random.nextInt(SERVERS - 1)) % SERVERS;
            ClientState state = clients.get(client);
            switch (random.nextInt(7)) {
                case 0, 1 -> connect(client, server);
                case 2 -> disconnect(client, state, random.nextBoolean());
                case 3, 4 -> acknowledge(client, state);
                case 5 -> cut(server, other);
                default -> gossip(server, other);
            }
        }

        /** A client that is connected elsewhere moves. Its old server detects that only afterward. */
        private void connect(int client, int server) {
            ClientState before = clients.get(client);
            ConfigSubscriber subscriber = new ConfigSubscriber(
                    client, 1, "shop", "", "app", "i" + client, "10.0.0." + connections++, Map.of());
            tables.get(server).joined(subscriber, connections);
            clients.put(client, new ClientState(server, subscriber, SubscriberPresence.CONNECTED, 0));
            if (before != null && before.server() != 0 && before.server() != server) {
                now++;
                tables.get(before.server()).unregister(before.subscriber(), false);
            }
        }

        private void disconnect(int client, ClientState state, boolean clean) {
            if (state != null && state.presence() == SubscriberPresence.CONNECTED) {
                tables.get(state.server()).unregister(state.subscriber(), clean);
                clients.put(
                        client,
                        new ClientState(
                                0,
                                state.subscriber(),
                                clean ? SubscriberPresence.LEFT : SubscriberPresence.LOST,
                                state.zxid()));
            }
        }

        private void acknowledge(int client, ClientState state) {
            if (state != null && state.presence() == SubscriberPresence.CONNECTED) {
                tables.get(state.server()).acknowledge(state.subscriber(), ++zxid, 1, List.of());
                clients.put(client, new ClientState(state.server(), state.subscriber(), state.presence(), zxid));
            }
        }

        private void cut(int a, int b) {
            if (mutation != Mutation.IGNORES_LINK_LOSS) {
                exchanges.get(b).onPeerLost(a);
            }
            if (mutation != Mutation.IGNORES_LINK_LOSS && mutation != Mutation.NO_RESYNC_AFTER_LINK_LOSS) {
                links.merge(pair(a, b), 1L, Long::sum);
                exchanges.get(a).onPeerLost(b);
            }
            assertThat(tables.get(b).of(DataTree.empty(), "shop"))
                    .as("clients that server %s lists on the unreachable server %s", b, a)
                    .noneMatch(each -> each.server() == a && each.receipt().presence() == SubscriberPresence.CONNECTED);
        }

        private void gossip(int from, int to) {
            for (byte[] message : exchanges.get(from).pendingMessages(to, links.getOrDefault(pair(from, to), 0L))) {
                if (mutation != Mutation.DROPS_A_MESSAGE || random.nextInt(5) != 0) {
                    exchanges.get(to).onMessage(from, message);
                }
            }
        }

        void run() {
            for (int i = 0; i < STEPS; i++) {
                step();
            }
            for (int from = 1; from <= SERVERS; from++) {
                for (int to = 1; to <= SERVERS; to++) {
                    if (from != to) {
                        gossip(from, to);
                    }
                }
            }
            tables.forEach(this::check);
        }

        private void check(int server, DeliveryTable table) {
            Map<Long, SubscriberEntry> known = new HashMap<>();
            table.of(DataTree.empty(), "shop")
                    .forEach(each -> known.put(each.subscriber().client(), each));
            clients.forEach((client, actual) -> {
                SubscriberEntry entry = known.remove((long) client);
                if (actual.presence() == SubscriberPresence.CONNECTED) {
                    assertThat(entry)
                            .as("client %s at server %s", client, server)
                            .isNotNull();
                    assertThat(entry.receipt().presence())
                            .as("client %s at server %s", client, server)
                            .isEqualTo(SubscriberPresence.CONNECTED);
                    assertThat(entry.receipt().zxid())
                            .as("zxid of client %s reported by server %s", client, server)
                            .isEqualTo(actual.zxid());
                } else if (entry != null) {
                    assertThat(entry.receipt().presence())
                            .as("disconnected client %s at server %s", client, server)
                            .isEqualTo(SubscriberPresence.LOST);
                }
            });
            assertThat(known).as("unknown clients at server %s", server).isEmpty();
        }
    }

    private static void simulate(Mutation mutation) {
        for (long seed = 0; seed < SCHEDULES; seed++) {
            try {
                new Simulation(seed, mutation).run();
            } catch (AssertionError e) {
                throw new AssertionError("schedule " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    @Test
    void every_server_converges_on_each_clients_latest_acknowledgment() {
        simulate(Mutation.NONE);
    }

    @ParameterizedTest
    @EnumSource(value = Mutation.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void injected_gossip_bug_is_detected(Mutation mutation) {
        assertThatThrownBy(() -> simulate(mutation))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("schedule");
    }
}
