package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Three servers without a network or periodic gossip. Server 1 waits, and server 2 is the leader. */
class GossipBarrierTest {
    private static final byte GOSSIP = 1;

    private final Map<Integer, Server> servers = Map.of(1, new Server(1), 2, new Server(2), 3, new Server(3));
    private final Set<Integer> followers = new HashSet<>(Set.of(1, 3));
    private final Set<Integer> members = new HashSet<>(Set.of(1, 2, 3));
    private final Set<Integer> hung = new HashSet<>();
    private int leader = 2;

    private record Message(int from, byte[] bytes) {}

    private final class Server implements PeerStatus {
        final int id;
        final GossipBarrier barrier;
        final Map<Integer, GossipBarrier.Link> links = new HashMap<>();
        final Queue<Message> inbox = new ArrayDeque<>();
        final List<Integer> gossipFrom = new ArrayList<>();

        Server(int id) {
            this.id = id;
            barrier = new GossipBarrier(id, () -> this, peer -> members.contains(peer));
        }

        void connect(Server peer) {
            Runnable gossip = () -> peer.inbox.add(new Message(id, new byte[] {GOSSIP}));
            links.put(peer.id, barrier.linkUp(peer.id, gossip, bytes -> peer.inbox.add(new Message(id, bytes))));
        }

        void receive() throws ProtocolException {
            for (Message next = inbox.poll(); next != null; next = inbox.poll()) {
                if (next.bytes()[0] == GOSSIP) {
                    gossipFrom.add(next.from());
                } else {
                    links.get(next.from()).onMessage(next.bytes());
                }
            }
        }

        @Override
        public int leader() {
            return leader;
        }

        @Override
        public boolean hasFollower(int peer) {
            return id == leader && followers.contains(peer);
        }

        @Override
        public byte[] localStatus() {
            return new byte[0];
        }

        @Override
        public void onStatus(int peer, byte[] status) {}

        @Override
        public void onLinkDown(int peer) {}
    }

    private void link(int a, int b) {
        servers.get(a).connect(servers.get(b));
        servers.get(b).connect(servers.get(a));
    }

    private void linkAll() {
        link(1, 2);
        link(2, 3);
        link(1, 3);
    }

    private CompletableFuture<Void> await() {
        return servers.get(1).barrier.await().toCompletableFuture();
    }

    private void deliver() throws ProtocolException {
        List<Server> running = servers.values().stream()
                .filter(each -> !hung.contains(each.id))
                .toList();
        while (running.stream().anyMatch(each -> !each.inbox.isEmpty())) {
            for (Server each : running) {
                each.receive();
            }
        }
    }

    private void tick(int count) throws ProtocolException {
        for (int i = 0; i < count; i++) {
            for (Server server : servers.values()) {
                server.links.forEach((peer, link) -> {
                    if (!hung.contains(peer)) {
                        link.onFrame();
                    }
                });
                server.barrier.tick();
            }
            deliver();
        }
    }

    @Test
    void completes_after_the_gossip_of_every_server() throws Exception {
        linkAll();
        CompletableFuture<List<Integer>> received = await().thenApply(done -> List.copyOf(servers.get(1).gossipFrom));
        deliver();
        assertThat(received.getNow(List.of())).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void responses_to_an_earlier_request_do_not_count() throws Exception {
        linkAll();
        CompletableFuture<Void> first = await();
        servers.get(2).receive();
        servers.get(3).receive();
        CompletableFuture<Void> second = await();
        servers.get(1).receive();
        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
        deliver();
        assertThat(second).isCompleted();
    }

    @Test
    void waits_for_a_link_to_a_server_that_only_the_leader_reaches() throws Exception {
        followers.remove(3); // not yet reported by the engine
        link(1, 2);
        link(2, 3);
        CompletableFuture<Void> done = await();
        tick(3);
        assertThat(done).isNotDone();
        link(1, 3);
        tick(1);
        assertThat(done).isCompleted();
    }

    @Test
    void fails_and_names_a_follower_that_does_not_respond() throws Exception {
        linkAll();
        hung.add(3);
        List<CompletableFuture<Void>> waiting = List.of(await(), await());
        tick(2 * GossipBarrier.TIMEOUT_TICKS);
        for (CompletableFuture<Void> each : waiting) {
            assertThatThrownBy(() -> each.getNow(null))
                    .hasCauseInstanceOf(TimeoutException.class)
                    .hasMessageContaining("server 3");
        }
        assertThat(servers.get(3).inbox).as("requests in flight").hasSize(1);

        hung.clear();
        CompletableFuture<Void> later = await();
        deliver();
        assertThat(later).isCompleted();
    }

    @Test
    void skips_a_hung_server_once_the_leader_has_dropped_it() throws Exception {
        linkAll();
        hung.add(3);
        CompletableFuture<Void> done = await();
        tick(GossipBarrier.UNRESPONSIVE_TICKS + 1);
        assertThat(done).isNotDone();
        followers.remove(3);
        tick(1);
        assertThat(done).isCompleted();
    }

    @Test
    void skips_a_server_that_has_stopped() throws Exception {
        linkAll();
        hung.add(3);
        CompletableFuture<Void> done = await();
        deliver();
        servers.get(1).barrier.linkDown(3);
        servers.get(2).barrier.linkDown(3);
        tick(1);
        assertThat(done).isCompleted();
    }

    @Test
    void skips_a_server_that_is_not_a_member() throws Exception {
        members.remove(3);
        followers.remove(3);
        link(1, 2);
        link(2, 3);
        CompletableFuture<Void> done = await();
        deliver();
        assertThat(done).isCompleted();
    }

    @Test
    void waits_for_an_election() throws Exception {
        linkAll();
        leader = -1;
        CompletableFuture<Void> done = await();
        tick(3);
        assertThat(done).isNotDone();
        leader = 1;
        tick(1);
        assertThat(done).isCompleted();
    }

    @Test
    void truncated_message_is_a_protocol_error() {
        linkAll();
        assertThatThrownBy(() -> servers.get(1).links.get(2).onMessage(new byte[] {GossipBarrier.RESPONSE, 0}))
                .isInstanceOf(ProtocolException.class);
    }
}
