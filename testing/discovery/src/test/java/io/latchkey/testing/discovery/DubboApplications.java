package io.latchkey.testing.discovery;

import io.latchkey.client.testing.Ports;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.dubbo.config.ApplicationConfig;
import org.apache.dubbo.config.MetricsConfig;
import org.apache.dubbo.config.ProtocolConfig;
import org.apache.dubbo.config.ReferenceConfig;
import org.apache.dubbo.config.RegistryConfig;
import org.apache.dubbo.config.ServiceConfig;
import org.apache.dubbo.config.bootstrap.DubboBootstrap;
import org.apache.dubbo.rpc.model.FrameworkModel;

/** Dubbo applications in this process, each with its own framework instance and session. */
public final class DubboApplications implements AutoCloseable {
    static final String APPLICATION = "stock";

    private static final int CALL_TIMEOUT_MS = 3_000;

    static {
        // Dubbo binds to all interfaces if it is given a loopback address, but not if it is given a name.
        System.setProperty("DUBBO_IP_TO_BIND", "provider.test");
        System.setProperty("dubbo.network.interface.ignored", ".*");
        System.setProperty("dubbo.application.logger", "slf4j");
        System.setProperty("dubbo.service.shutdown.wait", "1");
    }

    /** The remote interface. */
    public interface Stock {
        String instanceName();
    }

    private final List<FrameworkModel> frameworks = new ArrayList<>();

    private DubboBootstrap application(String name, Registry registry) {
        ApplicationConfig application = new ApplicationConfig(name);
        application.setQosEnable(false);
        application.setEnableFileCache(false);
        MetricsConfig metrics = new MetricsConfig();
        metrics.setExportMetricsService(false);
        String user = registry.credentials() == null ? "" : registry.credentials() + "@";
        RegistryConfig config = new RegistryConfig(
                "zookeeper://" + user + registry.connectString().replaceFirst(",", "?backup="));
        config.setTimeout(Registry.SESSION_MS);
        config.setParameters(new HashMap<>(Map.of(
                "session",
                "" + Registry.SESSION_MS,
                "zk.session.expire",
                "" + Registry.SESSION_MS,
                "blockUntilConnectedWait",
                "300",
                "maxRetries",
                "29")));
        FrameworkModel framework = new FrameworkModel();
        frameworks.add(framework);
        return DubboBootstrap.newInstance(framework)
                .application(application)
                .metrics(metrics)
                .registry(config);
    }

    /** Starts a provider that responds with its name, and returns its port. */
    int startProvider(String name, Registry registry) {
        ServiceConfig<Stock> service = new ServiceConfig<>();
        service.setInterface(Stock.class);
        service.setRef(new NamedStock(name));
        service.setWarmup(0);
        // Makes the znode name as long as that of an interface with 300 methods.
        service.setParameters(new HashMap<>(Map.of("description", "x".repeat(9_000))));
        int port = Ports.free();
        application(APPLICATION, registry)
                .protocol(new ProtocolConfig("dubbo", port))
                .service(service)
                .start();
        return port;
    }

    /**
     * Starts a consumer, and returns a call that yields the provider's name.
     *
     * @param discovery {@code FORCE_INTERFACE} or {@code FORCE_APPLICATION}
     */
    Callable<String> startConsumer(String discovery, Registry registry) {
        ReferenceConfig<Stock> reference = new ReferenceConfig<>();
        reference.setInterface(Stock.class);
        reference.setLoadbalance("roundrobin");
        // Dubbo can lose a call that is in flight when it disconnects from a deregistered provider, so a call must time
        // out long before the partitioned provider's session does. An empty instance list still fails without a retry.
        reference.setTimeout(CALL_TIMEOUT_MS);
        reference.setRetries(Registry.SESSION_MS / CALL_TIMEOUT_MS);
        reference.setParameters(new HashMap<>(Map.of("migration.step", discovery, "connect.timeout", "300000")));
        application("checkout", registry).reference(reference).start();
        return reference.get()::instanceName;
    }

    @Override
    public void close() {
        frameworks.forEach(FrameworkModel::destroy);
    }

    /** The provider's implementation. */
    public record NamedStock(String instanceName) implements Stock {}
}
