package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.peer.VertxPeerTransport.PeerAcceptor;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The transport on real sockets, between real servers or with a fake peer. */
class VertxPeerTransportTest extends PeerSocketTestBase {
    @Test
    void each_pair_gets_one_link_regardless_of_start_order() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        RecordingListener three = new RecordingListener();
        start(3, PeerCredentials.NONE, three);
        start(1, PeerCredentials.NONE, one);
        three.expect("up 1");
        one.expect("up 3");
        start(2, PeerCredentials.NONE, two);
        one.expect("up 2");
        three.expect("up 2");
        assertThat(List.of(two.next().peer(), two.next().peer())).containsExactlyInAnyOrder(1, 3);
        one.expectNothing();
        three.expectNothing();
    }

    @Test
    void frames_arrive_whole_and_in_order_both_ways() throws Exception {
        exchangeFrames(null);
    }

    @Test
    void frames_arrive_whole_and_in_order_with_a_secret() throws Exception {
        exchangeFrames("a secret");
    }

    private void exchangeFrames(@Nullable String secret) throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        VertxPeerTransport first = start(1, trust(secret), one);
        VertxPeerTransport second = start(2, trust(secret), two);
        long toTwo = one.expect("up 2").link();
        long toOne = two.expect("up 1").link();
        byte[] largest = new byte[FRAME_MAX];
        largest[FRAME_MAX - 1] = 7;
        for (int i = 0; i < 500; i++) {
            first.send(2, toTwo, List.of(bytes("a" + i), bytes("b" + i)));
            second.send(1, toOne, List.of(bytes("c" + i)));
        }
        first.send(2, toTwo, List.of(largest, new byte[0]));
        for (int i = 0; i < 500; i++) {
            two.expect("frame 1 a" + i);
            two.expect("frame 1 b" + i);
            one.expect("frame 2 c" + i);
        }
        assertThat(two.next().frame()).isEqualTo(largest);
        assertThat(two.next().frame()).isEmpty();
    }

    @Test
    void servers_exchange_status_alongside_engine_frames() throws Exception {
        exchangeStatus(PeerCredentials.NONE);
    }

    @Test
    void servers_exchange_status_with_a_secret() throws Exception {
        exchangeStatus(trust("a secret"));
    }

    private void exchangeStatus(PeerCredentials trust) throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        VertxPeerTransport first = start(1, trust, one);
        VertxPeerTransport second = start(2, trust, two);
        RecordingStatus firstStatus = new RecordingStatus("{from one");
        RecordingStatus secondStatus = new RecordingStatus("{from two");
        first.startStatusExchange(firstStatus);
        second.startStatusExchange(secondStatus);
        long toTwo = one.expect("up 2").link();
        two.expect("up 1");
        first.send(2, toTwo, List.of(bytes("for the engine")));
        two.expect("frame 1 for the engine");
        assertThat(firstStatus.next()).isEqualTo("2 {from two");
        assertThat(secondStatus.next()).isEqualTo("1 {from one");
        first.reset(2, toTwo);
        assertThat(firstStatus.nextLoss()).isEqualTo("2 lost");
    }

    /** Sends a fixed status and records the statuses that it receives. */
    private static final class RecordingStatus implements PeerStatus {
        private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        private final byte[] own;

        RecordingStatus(String own) {
            this.own = bytes(own);
        }

        @Override
        public byte[] localStatus() {
            return own;
        }

        @Override
        public void onStatus(int peer, byte[] status) {
            received.add(peer + " " + new String(status, StandardCharsets.UTF_8));
        }

        @Override
        public void onLinkDown(int peer) {
            received.add(peer + " lost");
        }

        String next() throws InterruptedException {
            String next = received.poll(5, TimeUnit.MINUTES);
            return next == null ? "nothing" : next;
        }

        String nextLoss() throws InterruptedException {
            String next = next();
            while (next.contains("from")) {
                next = next();
            }
            return next;
        }
    }

    @Test
    void reset_link_reconnects_with_a_higher_number_and_drops_stale_frames() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        VertxPeerTransport first = start(1, PeerCredentials.NONE, one);
        start(2, PeerCredentials.NONE, two);
        long before = one.expect("up 2").link();
        two.expect("up 1");
        first.reset(2, before);
        assertThat(one.expect("down 2").link()).isEqualTo(before);
        two.expect("down 1");
        long after = one.expect("up 2").link();
        two.expect("up 1");
        assertThat(after).isGreaterThan(before);
        first.reset(2, before);
        first.send(2, before, List.of(bytes("stale")));
        first.send(2, after, List.of(bytes("fresh")));
        two.expect("frame 1 fresh");
        one.expectNothing();
    }

    @Test
    void stopped_server_is_reported_down_and_relinked_after_a_restart() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        start(1, PeerCredentials.NONE, one);
        VertxPeerTransport second = start(2, PeerCredentials.NONE, two);
        one.expect("up 2");
        two.expect("up 1");
        second.close();
        one.expect("down 2");
        two.expectNothing();
        RecordingListener again = new RecordingListener();
        start(2, PeerCredentials.NONE, again);
        one.expect("up 2");
        again.expect("up 1");
    }

    @Test
    void connections_without_a_handshake_are_closed_and_do_not_block_peers() throws Exception {
        RecordingListener one = new RecordingListener();
        start(withHandshakeTimeout(2_000, config(1, PeerCredentials.NONE)), one);
        List<FakePeer> idlePeers = new ArrayList<>();
        for (int i = 0; i < PeerAcceptor.PENDING_MAX + 20; i++) {
            idlePeers.add(fakePeer(1));
        }
        try (FakePeer browser = fakePeer(1)) {
            browser.out.write(bytes("GET / HTTP/1.1\r\n\r\n"));
            assertThat(browser.in.read()).isEqualTo(-1);
        }
        RecordingListener two = new RecordingListener();
        start(2, PeerCredentials.NONE, two);
        one.expect("up 2");
        two.expect("up 1");
        for (FakePeer fake : idlePeers) {
            assertThat(fake.in.read()).isEqualTo(-1);
            fake.close();
        }
    }

    @Test
    void frame_above_the_size_limit_closes_the_link() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, PeerCredentials.NONE, one);
        try (FakePeer fake = fakePeer(1)) {
            fake.handshake(2, 1);
            one.expect("up 2");
            fake.out.writeInt(3);
            fake.out.write(bytes("abc"));
            one.expect("frame 2 abc");
            fake.out.writeInt(FRAME_MAX + 1);
            one.expect("down 2");
            assertThat(fake.in.read()).isEqualTo(-1);
        }
        try (FakePeer fake = fakePeer(1)) {
            fake.handshake(2, 1);
            one.expect("up 2");
            fake.out.writeInt(-1);
            one.expect("down 2");
        }
    }

    @Test
    void peer_that_does_not_read_is_disconnected_at_the_unsent_limit() throws Exception {
        RecordingListener one = new RecordingListener();
        VertxPeerTransport first = start(1, PeerCredentials.NONE, one);
        try (FakePeer fake = fakePeer(1)) {
            fake.handshake(2, 1);
            long link = one.expect("up 2").link();
            byte[] frame = new byte[FRAME_MAX];
            // The kernel's socket buffers add to the limit.
            for (int i = 0; i < 200; i++) {
                first.send(2, link, List.of(frame));
            }
            one.expect("down 2");
        }
    }

    @Test
    void new_link_from_the_same_server_replaces_the_old_one() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, PeerCredentials.NONE, one);
        try (FakePeer older = fakePeer(1);
                FakePeer newer = fakePeer(1)) {
            older.handshake(2, 1);
            long first = one.expect("up 2").link();
            newer.handshake(2, 1);
            one.expect("down 2");
            assertThat(one.expect("up 2").link()).isGreaterThan(first);
            assertThat(older.in.read()).isEqualTo(-1);
        }
    }

    @Test
    void bind_failure_reports_the_address() throws Exception {
        try (ServerSocket busy = new ServerSocket(port(1), 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> open(config(1, PeerCredentials.NONE)))
                    .hasRootCauseInstanceOf(BindException.class)
                    .hasMessageContaining("127.0.0.1:" + busy.getLocalPort());
        }
    }
}
