package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/**
 * Tests unmodified Spring Cloud Zookeeper Config and curator-x-discovery clients, with digest authentication over TLS.
 */
@Tag("e2e")
class StockConfigTest {
    private static final Path TLS = Path.of("src/test/tls");
    private static final String PASSWORD = "correct horse";

    /** The application. */
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Pool.class)
    static class Orders {
        private final Semaphore refreshes = new Semaphore(0);

        @EventListener
        void on(RefreshScopeRefreshedEvent refresh) {
            refreshes.release();
        }

        /** Checks the condition again after each refresh. */
        void await(BooleanSupplier condition) throws InterruptedException {
            while (!condition.getAsBoolean()) {
                refreshes.acquire();
            }
        }
    }

    /** The application's properties. */
    @ConfigurationProperties("pool")
    static class Pool {
        private volatile int maxSize = 10;

        public int getMaxSize() {
            return maxSize;
        }

        public void setMaxSize(int maxSize) {
            this.maxSize = maxSize;
        }
    }

    private LatchkeyServer server;
    private ConfigClient admin;

    @BeforeEach
    void start() {
        server = LatchkeyServer.builder()
                .clientTimeout(Duration.ofSeconds(20))
                .tls(TLS.resolve("server.crt"), TLS.resolve("server.key"))
                .start();
        server.addUser("ann", PASSWORD, "admin");
        server.setRole("shop", "read", "write path:/services", "read path:/services");
        server.addUser("shop", PASSWORD, "shop");
        server.setRole("anonymous");
        admin = server.configClient("admin", options -> options.credentials("ann", PASSWORD));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static void configureAuthentication(CuratorFrameworkFactory.Builder curator) {
        ZKClientConfig tls = new ZKClientConfig();
        tls.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        tls.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        tls.setProperty(
                "zookeeper.ssl.trustStore.location", TLS.resolve("server.crt").toString());
        tls.setProperty("zookeeper.ssl.trustStore.type", "PEM");
        curator.zkClientConfig(tls).authorization("digest", ("shop:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }

    private void publish(String key, String value) {
        admin.publish(key, value).toCompletableFuture().join();
    }

    @Test
    void spring_cloud_zookeeper_reads_a_namespace_and_receives_updates() throws Exception {
        publish("orders/pool/max-size", "20");
        publish("orders/greeting", "你好");
        publish("orders/db/main.yaml", "url: jdbc:h2:mem:");
        publish("orders,test/greeting", "hello from the profile");
        publish("application/currency", "CNY");
        SpringApplication application = new SpringApplication(Orders.class);
        application.addBootstrapRegistryInitializer(registry -> registry.register(
                CuratorFrameworkCustomizer.class, InstanceSupplier.of(StockConfigTest::configureAuthentication)));
        try (ConfigurableApplicationContext context = application.run(
                "--spring.main.banner-mode=off",
                "--spring.application.name=orders",
                "--spring.config.import=zookeeper:",
                "--spring.cloud.config.enabled=false",
                "--spring.cloud.zookeeper.connect-string=" + server.tlsConnectString())) {
            Pool pool = context.getBean(Pool.class);
            assertThat(pool.getMaxSize()).isEqualTo(20);
            assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("你好");
            assertThat(context.getEnvironment().getProperty("currency")).isEqualTo("CNY");
            assertThat(context.getEnvironment().getProperty("db.main.yaml")).isEqualTo("url: jdbc:h2:mem:");

            Orders orders = context.getBean(Orders.class);
            publish("orders/pool/max-size", "30");
            orders.await(() -> pool.getMaxSize() == 30);
            admin.remove("orders/greeting").toCompletableFuture().join();
            orders.await(() -> !context.getEnvironment().containsProperty("greeting"));
        }
    }

    @Test
    void curator_registers_a_service_but_cannot_write_outside_its_permissions() throws Exception {
        CuratorFrameworkFactory.Builder builder = CuratorFrameworkFactory.builder()
                .connectString(server.tlsConnectString())
                .retryPolicy(new RetryOneTime(100));
        configureAuthentication(builder);
        ServiceInstance<Void> shop =
                ServiceInstance.<Void>builder().name("shop").port(8081).build();
        try (CuratorFramework curator = builder.build()) {
            curator.start();
            try (ServiceDiscovery<Void> discovery = ServiceDiscoveryBuilder.builder(Void.class)
                    .client(curator)
                    .basePath("/services")
                    .build()) {
                discovery.start();
                discovery.registerService(shop);
                StockDiscoveryTest.awaitFound(discovery, shop);
            }
            assertThatThrownBy(() -> curator.create().forPath("/other"))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
    }
}
