package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.ServiceUnavailableException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests {@link LatchkeyServer} without the JUnit extension. */
class LatchkeyServerTest {
    @Test
    void restart_keeps_the_data_and_the_address() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            String address = server.connectString();
            String url = server.httpUrl();
            ConfigClient client = server.configClient("admin");
            Waiting.get(client.publish("orders/pool.max", "30"));
            server.stop();
            assertThat(server.running()).isFalse();
            assertThatThrownBy(() -> LockClient.connect(ClientOptions.builder(address)
                            .connectTimeout(Duration.ofMillis(200))
                            .build()))
                    .isInstanceOf(ServiceUnavailableException.class);
            server.start();
            assertThat(server.connectString()).isEqualTo(address);
            assertThat(server.httpUrl()).isEqualTo(url);
            try (ConfigView view = client.view("orders").ready(Waiting.DEADLINE)) {
                assertThat(view.getString("pool.max", "")).isEqualTo("30");
            }
        }
    }

    @Test
    void lock_survives_a_restart_within_the_session_timeout() throws Exception {
        try (LatchkeyServer server =
                LatchkeyServer.builder().clientTimeout(Waiting.SESSION).start()) {
            LockLease lease = server.lockClient("alice").lock("orders").acquire();
            server.stop();
            server.start();
            Waiting.get(lease.verify());
            assertThat(lease.isValid()).isTrue();
        }
    }

    @Test
    void separate_servers_do_not_share_locks() throws Exception {
        try (LatchkeyServer one =
                        LatchkeyServer.builder().clientTimeout(Waiting.SESSION).start();
                LatchkeyServer two =
                        LatchkeyServer.builder().clientTimeout(Waiting.SESSION).start()) {
            try (LockLease first = one.lockClient("alice").lock("orders").acquire();
                    LockLease second = two.lockClient("bob").lock("orders").acquire()) {
                assertThat(first.isValid()).isTrue();
                assertThat(second.isValid()).isTrue();
            }
        }
    }

    @Test
    void invalid_builder_settings_are_rejected() {
        assertThatThrownBy(() -> LatchkeyServer.builder().servers(2).start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("servers", "2");
        assertThatThrownBy(() -> LatchkeyServer.builder()
                        .sessionTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(1))
                        .start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("PT2S", "PT1S");
        assertThatThrownBy(() ->
                        LatchkeyServer.builder().tick(Duration.ofSeconds(2)).start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("tick", "PT2S");
        assertThatThrownBy(() -> LatchkeyServer.builder()
                        .clientTimeout(Duration.ofMillis(100))
                        .start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PT0.1S");
    }

    @Test
    void session_timeout_is_capped_at_the_configured_maximum() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.builder()
                .sessionTimeouts(Duration.ofSeconds(8), Duration.ofSeconds(9))
                .start()) {
            LockLease lease = server.lockClient("long", o -> o.sessionTimeout(Duration.ofMinutes(1)))
                    .lock("orders")
                    .acquire();
            assertThat(lease.remaining()).isLessThan(Duration.ofSeconds(9));
        }
    }

    @Test
    void close_is_idempotent_and_releases_the_port_and_threads() throws Exception {
        LatchkeyServer server = LatchkeyServer.started();
        LockClient client = server.lockClient("alice");
        client.lock("orders").acquire();
        server.partition(client);
        server.freeze();
        String address = server.connectString();
        server.close();
        server.close();
        int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
        assertThatThrownBy(() -> connect(port)).isInstanceOf(ConnectException.class);
        assertThatThrownBy(server::start).hasMessageContaining("closed");
        assertThatThrownBy(() -> server.lockClient("bob")).hasMessageContaining("closed");
        Waiting.until(
                "the server's threads terminate",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("latchkey-engine")));
    }

    private static void connect(int port) throws IOException {
        new Socket("127.0.0.1", port).close();
    }

    @Test
    void open_sessions_lists_external_clients_with_their_locks() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started();
                LockClient own = server.lockClient("own");
                LockClient others = LockClient.connect(ClientOptions.builder(server.connectString("service"))
                        .sessionTimeout(Waiting.SESSION)
                        .owner("the service")
                        .build())) {
            own.lock("mine").acquire();
            others.lock("orders").acquire();
            assertThat(server.openSessions())
                    .singleElement()
                    .asString()
                    .contains("on link service, which holds /locks/orders/", "the service");
        }
    }
}
