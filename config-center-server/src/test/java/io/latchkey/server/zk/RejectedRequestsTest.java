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

/** Whom the server turns away is in its log, in words by which people find what ZooKeeper's mean; and is counted. */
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

    /** What comes more often than one can read is counted, and told with the next line. */
    @Test
    void a_frame_that_is_too_long_is_told_once_and_counted_each_time() throws IOException {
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
    void one_connection_too_many_from_an_address_is_told() throws IOException {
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
    void who_has_seen_what_no_server_has_is_told_to_start_over() throws IOException {
        try (RawClient first = new RawClient(node.port());
                RawClient second = new RawClient(node.port());
                RawClient third = new RawClient(node.port())) {
            ConnectResponse old = first.connect(0, new byte[16], 30_000);
            ConnectResponse answer = second.connect(Long.MAX_VALUE, old.getSessionId(), old.getPasswd(), 30_000);
            assertThat(answer.getTimeOut()).as("as of an expired session").isZero();
            second.expectClosed();
            assertThat(third.connect(Long.MAX_VALUE, 0, new byte[16], 30_000).getTimeOut())
                    .as("some clients don't forget what they have seen")
                    .isPositive();
        }
        assertThat(log.messages()).anyMatch(line -> line.startsWith("Refusing session request for client /127.0.0.1:"));
    }
}
