package io.latchkey.testing.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import io.latchkey.testing.e2e.Cluster;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Consumers never see an empty instance list or return to an expired instance while each server is killed in turn. */
@Tag("e2e")
class ServiceDiscoveryIT {
    private static final String STOCK = DubboApplications.Stock.class.getName();

    /** Enough for all 250,000 watches of the fleet on one server. */
    private static final int HEAP_MIB = 1_024;

    @TempDir
    Path dir;

    private interface Check {
        void run() throws Exception;
    }

    /** Runs the check while each server is down, and once more when all are back. The leader is always among them. */
    private static void killEachServer(Cluster cluster, Check check) throws Exception {
        for (int server = 1; server <= 3; server++) {
            cluster.kill(IntStream.of(server));
            cluster.leader();
            check.run();
            cluster.startWithHeap(server, HEAP_MIB);
            cluster.awaitServing();
        }
        check.run();
    }

    @Test
    @Tag("long")
    void dubbo_and_spring_cloud_discovery_survive_server_kills_with_500_instances() throws Exception {
        try (Cluster cluster = Cluster.startedWithHeap(dir, 3, "", HEAP_MIB);
                Fleet fleet = new Fleet();
                Applications applications = new Applications(cluster)) {
            applications.start(new Registry(cluster.servers(), null));
            fleet.register(cluster.servers());
            applications.expireProviders();

            killEachServer(cluster, () -> {
                fleet.awaitConnected();
                applications.assertHealthy();
                assertThat(applications.springConsumer.discovery().getInstances(Fleet.SERVICE))
                        .hasSize(Fleet.SIZE);
            });

            fleet.deregisterOneAndAwaitWatches();
        }
    }

    @Tag("long")
    @Test
    void dubbo_and_spring_cloud_discovery_survive_server_kills_with_authentication() throws Exception {
        try (Cluster cluster = Cluster.startedWithHeap(dir, 3, "signInRequired: true", HEAP_MIB);
                Applications applications = new Applications(cluster)) {
            applications.start(new Registry(cluster.servers(), applications.admin.createUsers()));
            applications.expireProviders();

            killEachServer(cluster, applications::assertHealthy);
        }
    }

    /**
     * Consumers and three providers per framework: a healthy one, one that is partitioned but keeps its session, and one
     * whose session expires. After every reconnection, Curator deletes and re-creates a registration, as it does with
     * ZooKeeper. The partitioned provider never reconnects, so an empty list can only be the cluster's fault.
     */
    private static final class Applications implements AutoCloseable {
        final AdminApi admin;
        private final Cluster cluster;
        private final FaultProxy proxy;
        private final DubboApplications dubbo = new DubboApplications();
        private final SpringApplications spring = new SpringApplications();
        private List<Traffic> traffic = List.of();
        private int dubboPort;
        private int springPort;
        SpringApplications.Consumer springConsumer;

        Applications(Cluster cluster) throws Exception {
            this.cluster = cluster;
            admin = new AdminApi(cluster);
            proxy = new FaultProxy(cluster.clientPort(1));
        }

        void start(Registry registry) throws Exception {
            dubbo.startProvider("healthy", registry);
            spring.startProvider("healthy", registry);
            dubbo.startProvider("partitioned", registry.through(proxy.address()));
            spring.startProvider("partitioned", registry.through(proxy.address()));
            dubboPort = dubbo.startProvider("expired", registry.through(proxy.address()));
            springPort = spring.startProvider("expired", registry.through(proxy.address()));
            for (String service : List.of(STOCK, DubboApplications.APPLICATION, SpringApplications.SERVICE)) {
                Waiting.until(
                        service + " has three instances",
                        () -> admin.instances(service).size() == 3);
            }
            springConsumer = spring.startConsumer(registry);
            traffic = List.of(
                    new Traffic("Dubbo by interface", dubbo.startConsumer("FORCE_INTERFACE", registry)),
                    new Traffic("Dubbo by application", dubbo.startConsumer("FORCE_APPLICATION", registry)),
                    new Traffic("Spring Cloud", springConsumer::call));
            for (Traffic consumer : traffic) {
                consumer.awaitResponsesFrom("healthy", "partitioned", "expired");
            }
        }

        /** Partitions the providers behind the proxy and expires one per framework. They keep responding to calls. */
        void expireProviders() throws Exception {
            Set<String> sessions = new HashSet<>(List.of(
                    admin.session(STOCK, dubboPort),
                    admin.session(DubboApplications.APPLICATION, dubboPort),
                    admin.session(SpringApplications.SERVICE, springPort)));
            proxy.refuse();
            proxy.cut();
            sessions.forEach(admin::expire);
            for (Traffic consumer : traffic) {
                consumer.awaitDropped("expired");
            }
        }

        void assertHealthy() throws Exception {
            for (Traffic consumer : traffic) {
                consumer.assertStillCallsOnly("healthy", "partitioned");
            }
        }

        @Override
        public void close() {
            traffic.forEach(Traffic::close);
            // Providers deregister when they stop, and would wait for a connection.
            cluster.startMissing();
            proxy.heal();
            try (proxy;
                    dubbo) {
                spring.close();
            }
        }
    }
}
