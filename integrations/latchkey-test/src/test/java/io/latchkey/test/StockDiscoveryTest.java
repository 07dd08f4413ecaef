package io.latchkey.test;

import static io.latchkey.test.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests unmodified curator-x-discovery clients. */
@Tag("e2e")
class StockDiscoveryTest {
    private static CuratorFramework client(LatchkeyServer server, String line) {
        CuratorFramework client = CuratorFrameworkFactory.newClient(server.connectString(line), new RetryOneTime(100));
        client.start();
        return client;
    }

    private static ServiceDiscovery<String> discovery(CuratorFramework client) throws Exception {
        ServiceDiscovery<String> discovery = ServiceDiscoveryBuilder.builder(String.class)
                .client(client)
                .basePath("/services")
                .build();
        discovery.start();
        return discovery;
    }

    private static ServiceInstance<String> shop(int port) throws Exception {
        return ServiceInstance.<String>builder()
                .name("shop")
                .address("10.0.0.1")
                .port(port)
                .payload("zone-a")
                .build();
    }

    /**
     * Waits until a query returns this instance. If a {@code ServiceDiscovery} receives its connection event after it
     * has registered, it deregisters its instances and registers them again.
     */
    static <T> void awaitFound(ServiceDiscovery<T> discovery, ServiceInstance<T> instance) {
        until(instance + " is found", () -> {
            try {
                return discovery.queryForInstances(instance.getName()).equals(List.of(instance));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void curator_discovery_registers_finds_and_removes_instances() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started();
                CuratorFramework caller = client(server, "caller");
                CuratorFramework dying = client(server, "dying");
                CuratorFramework leaving = client(server, "leaving");
                ServiceDiscovery<String> found = discovery(caller);
                ServiceDiscovery<String> second = discovery(leaving);
                ServiceProvider<String> provider =
                        found.serviceProviderBuilder().serviceName("shop").build();
                ServiceCache<String> cache =
                        found.serviceCacheBuilder().name("shop").build()) {
            cache.start();
            provider.start();
            ServiceInstance<String> stays = shop(8081);
            discovery(dying).registerService(stays);
            awaitFound(found, stays);
            until("the cache has the first instance", () -> cache.getInstances().equals(List.of(stays)));
            assertThat(cache.getInstances())
                    .extracting(ServiceInstance::getPayload)
                    .containsExactly("zone-a");

            ServiceInstance<String> leaves = shop(8082);
            second.registerService(leaves);
            until("the cache has both instances", () -> cache.getInstances().size() == 2);
            second.unregisterService(leaves);
            until("the second instance is removed", () -> cache.getInstances().equals(List.of(stays)));

            dying.close(); // without deregistering
            until("the first instance is removed", () -> cache.getInstances().isEmpty());
            until("the provider has no instances", () -> instance(provider) == null);
        }
    }

    private static @Nullable ServiceInstance<String> instance(ServiceProvider<String> provider) {
        try {
            return provider.getInstance();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
