package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.exception.NacosException;
import io.latchkey.client.ConfigClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the unmodified Nacos Java client. The build runs this test with clients 1.4, 2.5 and 3.0, each in a separate
 * process.
 */
@Tag("e2e")
class StockNacosTest {
    static final String GROUP = "DEFAULT_GROUP";
    private static final String PASSWORD = "correct horse";
    static final long TIMEOUT_MS = 60_000;

    /** The client stores snapshots of the values that it reads, and resolves their directory only once. */
    @BeforeAll
    static void isolateSnapshots() {
        try {
            System.setProperty(
                    "JM.SNAPSHOT.PATH", Files.createTempDirectory("nacos").toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ConfigService client(String addresses, Properties more) throws NacosException {
        Properties settings = new Properties();
        settings.put("serverAddr", addresses.replace("http://", ""));
        settings.put("namespace", "shop");
        settings.put(
                "configRequestTimeout",
                String.valueOf(TIMEOUT_MS)); // the default of 3 s is too short on a busy machine
        settings.putAll(more);
        return NacosFactory.createConfigService(settings);
    }

    private static ConfigService signedIn(LatchkeyServer server, String password) throws NacosException {
        Properties credentials = new Properties();
        credentials.put("username", "billing");
        credentials.put("password", password);
        return client(server.httpUrl(), credentials);
    }

    /** Returns the values that a listener receives, with {@code none} for a removed key. */
    static BlockingQueue<String> listen(ConfigService nacos, String dataId) throws NacosException {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        nacos.addListener(dataId, GROUP, new AbstractListener() {
            @Override
            public void receiveConfigInfo(String value) {
                received.add(value == null ? "none" : value);
            }
        });
        return received;
    }

    static void awaitLast(BlockingQueue<String> received, String value) throws InterruptedException {
        String next;
        do {
            // without a notification, the client polls only every three minutes
            next = received.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS);
            assertThat(next).as("before %s", value).isNotNull();
        } while (!value.equals(next));
    }

    @Test
    void nacos_client_reads_listens_and_publishes_with_authentication() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            server.addUser("ann", PASSWORD, "admin");
            server.addUser("billing", PASSWORD, "editor");
            ConfigClient admin = server.configClient("ann", options -> options.credentials("ann", PASSWORD));
            admin.publish("shop/app.yaml", "greeting: 你好").toCompletableFuture().join();
            ConfigService nacos = signedIn(server, PASSWORD);
            try {
                assertThat(nacos.getConfig("app.yaml", GROUP, TIMEOUT_MS)).isEqualTo("greeting: 你好");
                BlockingQueue<String> received = listen(nacos, "app.yaml");
                BlockingQueue<String> later = listen(nacos, "later");
                admin.publish("shop/app.yaml", "greeting: 早上好")
                        .toCompletableFuture()
                        .join();
                awaitLast(received, "greeting: 早上好");
                admin.publish("shop/later", "1").toCompletableFuture().join();
                awaitLast(later, "1");
                admin.remove("shop/later").toCompletableFuture().join();
                awaitLast(later, "none");
                assertThat(nacos.publishConfig("limits", "ORDERS", "max=3")).isTrue();
                assertThat(nacos.getConfig("limits", "ORDERS", TIMEOUT_MS)).isEqualTo("max=3");
                assertThat(nacos.removeConfig("limits", "ORDERS")).isTrue();
                assertThat(nacos.getConfig("limits", "ORDERS", TIMEOUT_MS)).isNull();
            } finally {
                nacos.shutDown();
            }
            ConfigService unauthenticated = signedIn(server, "wrong");
            try {
                assertThatThrownBy(() -> unauthenticated.getConfig("app.yaml", GROUP, TIMEOUT_MS))
                        .isInstanceOf(NacosException.class);
            } finally {
                unauthenticated.shutDown();
            }
        }
    }

    @Test
    void denied_listener_keeps_its_value_and_catches_up_when_the_rule_returns() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            server.addUser("ann", PASSWORD, "admin");
            server.setRole("shop", "read shop/");
            server.addUser("billing", PASSWORD, "shop");
            ConfigClient admin = server.configClient("ann", options -> options.credentials("ann", PASSWORD));
            ConfigService nacos = signedIn(server, PASSWORD);
            try {
                BlockingQueue<String> denied = listen(nacos, "denied");
                BlockingQueue<String> allowed = listen(nacos, "allowed");
                admin.publish("shop/denied", "1").toCompletableFuture().join();
                awaitLast(denied, "1");

                server.setRole("shop", "read shop/allowed");
                admin.publish("shop/denied", "2").toCompletableFuture().join();
                admin.publish("shop/allowed", "2").toCompletableFuture().join();
                awaitLast(allowed, "2");
                assertThat(denied).isEmpty();

                server.setRole("shop", "read shop/");
                assertThat(denied.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isEqualTo("2");
            } finally {
                nacos.shutDown();
            }
        }
    }

    @Test
    void nacos_client_survives_a_rolling_restart_and_starts_from_its_snapshot() throws Exception {
        try (ThreeHttpServers servers = new ThreeHttpServers()) {
            String addresses = servers.address(0) + "," + servers.address(1) + "," + servers.address(2);
            servers.publish(0, "shop", "a", "0");
            ConfigService nacos = client(addresses, new Properties());
            try {
                assertThat(nacos.getConfig("a", GROUP, TIMEOUT_MS)).isEqualTo("0");
                BlockingQueue<String> a = listen(nacos, "a");
                BlockingQueue<String> b = listen(nacos, "b");
                for (int server = 0; server < 3; server++) {
                    servers.stop(server);
                    servers.publish((server + 1) % 3, "shop", "a", "without " + server);
                    servers.start();
                    servers.publish(server, "shop", "b", "with " + server);
                }
                awaitLast(a, "without 2");
                awaitLast(b, "with 2");
                assertThat(nacos.getConfig("a", GROUP, TIMEOUT_MS)).isEqualTo("without 2");
            } finally {
                nacos.shutDown();
            }
            for (int server = 0; server < 3; server++) {
                servers.stop(server);
            }
            ConfigService restarted = client(addresses, new Properties());
            try {
                assertThat(restarted.getConfig("a", GROUP, TIMEOUT_MS)).isEqualTo("without 2");
            } finally {
                restarted.shutDown();
            }
        }
    }
}
