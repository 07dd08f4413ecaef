package io.latchkey.testing.discovery;

import io.latchkey.client.testing.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Spring Cloud Zookeeper applications in this process, each with its own context and session. */
final class SpringApplications implements AutoCloseable {
    static final String SERVICE = "orders";

    static {
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
    }

    @EnableAutoConfiguration
    @RestController
    static class Application {
        @Value("${instance.name}")
        String name = "";

        @GetMapping("/name")
        String name() {
            return name;
        }
    }

    /** A consumer's view of the registry. */
    record Consumer(DiscoveryClient discovery, LoadBalancerClient balancer, HttpClient http) {
        /** Calls the next instance, and returns its name. */
        String call() throws Exception {
            ServiceInstance instance = Objects.requireNonNull(balancer.choose(SERVICE), "the instance list is empty");
            URI uri = instance.getUri().resolve("/name");
            return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                    .body();
        }
    }

    private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

    private ConfigurableApplicationContext start(Registry registry, WebApplicationType type, String... properties) {
        CuratorFrameworkCustomizer authentication = curator -> {
            if (registry.digest() != null) {
                curator.authorization("digest", registry.digest());
            }
        };
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(type)
                .registerShutdownHook(false)
                .initializers(created -> created.getBeanFactory().registerSingleton("authentication", authentication))
                .properties(
                        "spring.main.banner-mode=off",
                        "server.address=127.0.0.1",
                        "server.shutdown=immediate",
                        "spring.cloud.inetutils.ignored-interfaces=.*",
                        "spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
                        "spring.cloud.zookeeper.connect-string=" + registry.connectString(),
                        "spring.cloud.zookeeper.session-timeout=" + Registry.SESSION_MS + "ms",
                        "spring.cloud.zookeeper.block-until-connected-wait=300",
                        "spring.cloud.zookeeper.max-retries=29")
                .properties(properties)
                .run();
        contexts.add(context);
        return context;
    }

    /** Starts a provider that responds with its name, and returns its port. */
    int startProvider(String name, Registry registry) {
        int port = Ports.free();
        start(
                registry,
                WebApplicationType.SERVLET,
                "spring.application.name=" + SERVICE,
                "instance.name=" + name,
                "server.port=" + port);
        return port;
    }

    Consumer startConsumer(Registry registry) {
        ConfigurableApplicationContext context = start(
                registry,
                WebApplicationType.NONE,
                "spring.application.name=checkout",
                "instance.name=consumer",
                "spring.cloud.zookeeper.discovery.register=false",
                // The cache would hide an empty list, and keep an expired instance for 35 seconds.
                "spring.cloud.loadbalancer.cache.enabled=false",
                "spring.cloud.loadbalancer.service-discovery.timeout=5m");
        return new Consumer(
                context.getBean(DiscoveryClient.class),
                context.getBean(LoadBalancerClient.class),
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
    }

    @Override
    public void close() {
        contexts.forEach(ConfigurableApplicationContext::close);
    }
}
