package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.proto.ConnectResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rejected clients are counted, and logged with ZooKeeper's wording so that operators can search for it. */
class RejectedRequestsTest {
    private static final int PER_ADDRESS = 3;

    private final LogCapture log = new LogCapture(ZkLoop.class);
    private TestNode node;

    @BeforeEach
    void start() {
        node = TestNode.start(TestNode.config(Set.of(), PER_ADDRESS, ZkLimits.DEFAULT, 1));
    }

    @AfterEach
    void stop() {
        node.close();
        log.close();
    }

    /** The log is rate-limited: suppressed messages are counted and reported with the next one. */
    @Test
    void oversized_frames_are_logged_once_and_counted_each_time() throws IOException {
        for (int i = 0; i < 5; i++) {
            try (RawClient client = RawClient.opened(node.port())) {
                client.sendBytes(HexFormat.of().parseHex("00100000"));
                client.expectClosed();
            }
        }
        assertThat(node.server().rejections()).isEqualTo(5);
        assertThat(log.messages())
                .singleElement()
                .asString()
                .contains(
                        "127.0.0.1:",
                        "Len error 1048576",
                        "1048575",
                        "client.frameBytesMax",
                        "or uses another protocol");
    }

    @Test
    void exceeding_max_client_cnxns_is_logged() throws IOException {
        try (RawClient a = RawClient.opened(node.port());
                RawClient b = RawClient.opened(node.port());
                RawClient c = RawClient.opened(node.port());
                RawClient d = new RawClient(node.port())) {
            d.expectClosed();
            assertThat(List.of(a, b, c)).hasSize(PER_ADDRESS);
        }
        assertThat(log.messages())
                .singleElement()
                .asString()
                .contains("Too many connections from 127.0.0.1 - max is 3", "maxClientCnxns");
    }

    @Test
    void client_ahead_of_all_servers_loses_its_session_but_can_open_a_new_one() throws IOException {
        try (RawClient first = new RawClient(node.port());
                RawClient second = new RawClient(node.port());
                RawClient third = new RawClient(node.port())) {
            ConnectResponse old = first.connect(0, new byte[16], 30_000);
            ConnectResponse response = second.connect(Long.MAX_VALUE, old.getSessionId(), old.getPasswd(), 30_000);
            assertThat(response.getTimeOut())
                    .as("the response for an expired session")
                    .isZero();
            second.expectClosed();
            assertThat(third.connect(Long.MAX_VALUE, 0, new byte[16], 30_000).getTimeOut())
                    .as("some clients retain their last zxid for a new session")
                    .isPositive();
        }
        assertThat(log.messages()).anyMatch(line -> line.startsWith("Refusing session request for client /127.0.0.1:"));
    }
}
