package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Ports;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The failover of a Java client whose server has many clients. */
@Tag("e2e")
class StandbyConnectionTest {
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final int[] ports = {0, Ports.free(), Ports.free(), Ports.free()};
    private TestCertificate certificate;
    private EmbeddedNodes nodes;
    private int leader;

    private <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1,dns:localhost");
        nodes = closing(EmbeddedNodes.three());
        for (int id = 1; id <= 3; id++) {
            nodes.start(
                    id,
                    dir.resolve("data-" + id),
                    Map.of(
                            Settings.CLIENT_TLS_PORT,
                            Integer.toString(ports[id]),
                            Settings.CLIENT_TLS_CERTIFICATE.file(),
                            certificate.certificate().toString(),
                            Settings.CLIENT_TLS_CERTIFICATE.key(),
                            certificate.key().toString(),
                            Settings.CLIENT_MAX_PER_ADDRESS,
                            "0"));
        }
        nodes.awaitAll();
        leader = nodes.awaitLeader();
    }

    /** Returns a proxy that refuses connections until it is healed. */
    private FaultProxy closedProxy(int id) {
        FaultProxy proxy = closing(FaultProxy.forAnyProtocol(ports[id]));
        proxy.refuse();
        return proxy;
    }

    private LockClient connect(String... servers) throws Exception {
        return closing(LockClient.connect(ClientOptions.builder(String.join(",", servers))
                .tls(certificate.certificate())
                .build()));
    }

    private void crowdLeaderUntilStandbyOn(FaultProxy proxy) throws Exception {
        proxy.heal();
        LogCapture log = closing(new LogCapture(ZkSession.class));
        for (int i = 0; i < 32; i++) {
            closing(LockClient.connect("127.0.0.1:" + nodes.clientPort(leader)));
        }
        EmbeddedNodes.until(
                "the standby connection is open",
                () -> log.messages().stream().anyMatch(line -> line.contains("has a standby connection")));
    }

    @Test
    void client_of_a_crowded_server_keeps_its_lock_although_no_server_accepts_new_connections() throws Exception {
        FaultProxy toFollower = closedProxy(leader % 3 + 1);
        LockClient client = connect("127.0.0.1:" + ports[leader], toFollower.address());
        var lease = client.lock("orders/1").acquire();
        crowdLeaderUntilStandbyOn(toFollower);

        toFollower.refuse();
        nodes.stop(leader);

        client.lock("orders/2").acquire().close();
        assertThat(lease.isValid()).isTrue();
    }
}
