package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.common.RateLimitedLogger;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Two servers use the same ID. */
class DuplicateServerIdDetectorTest extends PeerSocketTestBase {
    /** Sends a status as a heartbeat. */
    private static final PeerStatus HEARTBEAT = new PeerStatus() {
        @Override
        public byte[] localStatus() {
            return bytes("well");
        }

        @Override
        public void onStatus(int peer, byte[] status) {
            // receiving it is sufficient
        }

        @Override
        public void onLinkDown(int peer) {
            // not needed here
        }
    };

    private VertxPeerTransport startWithHeartbeat(PeerConfig config) throws Exception {
        VertxPeerTransport transport = start(config, new RecordingListener());
        transport.startStatusExchange(HEARTBEAT);
        return transport;
    }

    @Test
    void peers_with_lower_and_higher_ids_alert_on_a_duplicate_id() throws Exception {
        VertxPeerTransport one = startWithHeartbeat(config(1, PeerCredentials.NONE));
        VertxPeerTransport three = startWithHeartbeat(config(3, PeerCredentials.NONE));
        startWithHeartbeat(config(2, PeerCredentials.NONE));
        PeerConfig original = config(2, PeerCredentials.NONE);
        EnsembleConfig elsewhere = new EnsembleConfig(Map.of(1, address(1), 2, address(4), 3, address(3)));
        startWithHeartbeat(new PeerConfig(
                2,
                elsewhere,
                "127.0.0.1",
                original.credentials(),
                FRAME_MAX,
                original.unsentBytesMax(),
                original.timing()));
        Waiting.until(
                "the server with the lower ID raises an alert",
                () -> !one.alerts().isEmpty());
        Waiting.until(
                "the server with the higher ID raises an alert",
                () -> !three.alerts().isEmpty());
        assertThat(one.alerts())
                .singleElement()
                .asString()
                .startsWith("two servers use ID 2, at 127.0.0.1:")
                .endsWith("; each server must have a unique ID");
        assertThat(three.alerts()).singleElement().asString().startsWith("two servers use ID 2");
    }

    private final AtomicLong nanos = new AtomicLong();
    private final DuplicateServerIdDetector detector = new DuplicateServerIdDetector(
            2,
            new RateLimitedLogger(LoggerFactory.getLogger(DuplicateServerIdDetectorTest.class), nanos::get),
            nanos::get);

    @Test
    void reconnecting_server_is_not_reported_as_a_duplicate() {
        for (int i = 0; i < 5; i++) {
            detector.recordConflict(1, "b:1", "a:1");
            detector.recordConflict(1, "b:2", "a:1");
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(2));
        }
        for (int i = 0; i < 5; i++) { // the peer has closed its side of the old link, so no heartbeat arrives on it
            detector.rejected(3, "c:" + i);
        }
        detector.lost(3);
        detector.alive(3, "c:9");
        assertThat(detector.alerts()).isEmpty();
    }

    @Test
    void twenty_consecutive_rejections_raise_a_duplicate_id_alert() {
        for (int i = 0; i < 19; i++) {
            detector.rejectedBy(3);
        }
        detector.linkedTo(3);
        detector.rejectedBy(3);
        assertThat(detector.alerts()).isEmpty();
        for (int i = 0; i < 19; i++) {
            detector.rejectedBy(3);
        }
        assertThat(detector.alerts())
                .containsExactly("server 3 rejects this server because it is connected to another server with ID 2;"
                        + " each server must have a unique ID");
    }
}
