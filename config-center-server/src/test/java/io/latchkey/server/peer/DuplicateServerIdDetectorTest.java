package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.common.RateLimitedLogger;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Two servers bear the same id. */
class DuplicateServerIdDetectorTest extends PeerSocketTestBase {
    /** Says that it is alive. */
    private static final PeerStatus TALKS = new PeerStatus() {
        @Override
        public byte[] localStatus() {
            return bytes("well");
        }

        @Override
        public void onStatus(int peer, byte[] status) {
            // that is enough
        }

        @Override
        public void onLinkDown(int peer) {
            // nobody asks
        }
    };

    private VertxPeerTransport talking(PeerConfig config) throws Exception {
        VertxPeerTransport transport = start(config, new RecordingListener());
        transport.startStatusExchange(TALKS);
        return transport;
    }

    @Test
    void all_who_meet_them_say_so() throws Exception {
        VertxPeerTransport one = talking(config(1, PeerCredentials.NONE));
        VertxPeerTransport three = talking(config(3, PeerCredentials.NONE));
        talking(config(2, PeerCredentials.NONE));
        PeerConfig usual = config(2, PeerCredentials.NONE);
        EnsembleConfig elsewhere = new EnsembleConfig(Map.of(1, address(1), 2, address(4), 3, address(3)));
        talking(new PeerConfig(
                2, elsewhere, "127.0.0.1", usual.credentials(), FRAME_MAX, usual.unsentBytesMax(), usual.timing()));
        Waiting.until("the server with a lower id tells", () -> !one.alerts().isEmpty());
        Waiting.until("the server with a higher id tells", () -> !three.alerts().isEmpty());
        assertThat(one.alerts())
                .singleElement()
                .asString()
                .startsWith("two servers use ID 2, at 127.0.0.1:")
                .endsWith("; each server must have a unique ID");
        assertThat(three.alerts()).singleElement().asString().startsWith("two servers use ID 2");
    }

    private final AtomicLong nanos = new AtomicLong();
    private final DuplicateServerIdDetector namesakes = new DuplicateServerIdDetector(
            2,
            new RateLimitedLogger(LoggerFactory.getLogger(DuplicateServerIdDetectorTest.class), nanos::get),
            nanos::get);

    @Test
    void a_server_that_comes_twice_is_still_one() {
        for (int i = 0; i < 5; i++) {
            namesakes.recordConflict(1, "b:1", "a:1");
            namesakes.recordConflict(1, "b:2", "a:1");
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(2));
        }
        for (int i = 0; i < 5; i++) { // its end of the link is gone, so nothing is heard over it
            namesakes.rejected(3, "c:" + i);
        }
        namesakes.lost(3);
        namesakes.alive(3, "c:9");
        assertThat(namesakes.alerts()).isEmpty();
    }

    @Test
    void who_is_refused_for_long_is_told_why() {
        for (int i = 0; i < 19; i++) {
            namesakes.rejectedBy(3);
        }
        namesakes.linkedTo(3);
        namesakes.rejectedBy(3);
        assertThat(namesakes.alerts()).isEmpty();
        for (int i = 0; i < 19; i++) {
            namesakes.rejectedBy(3);
        }
        assertThat(namesakes.alerts())
                .containsExactly("server 3 rejects this server because it is connected to another server with ID 2;"
                        + " each server must have a unique ID");
    }
}
