package io.latchkey.spring.internal.refresh;

import io.latchkey.client.ConfigClient;
import io.latchkey.spring.Delivery;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import io.latchkey.test.LatchkeyServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** Provides a server for each test class, and a namespace and an application for each test. */
abstract class ApplicationFixture {
    static final String APPLIED = "\"state\":\"applied\"";
    static final String REFUSED = "\"state\":\"refused\"";
    static final String RESTART = "\"state\":\"restart\"";
    static final String OVERRIDDEN = "\"state\":\"overridden\"";
    static final String UNCONFIRMED = "\"state\":\"unconfirmed\"";

    static LatchkeyServer server;
    static ConfigClient admin;

    final List<String> arguments = new ArrayList<>();
    String namespace;
    Delivery delivery;
    ConfigurableApplicationContext context;

    @ImportAutoConfiguration({
        LatchkeyAutoConfiguration.class,
        PropertyPlaceholderAutoConfiguration.class,
        ConfigurationPropertiesAutoConfiguration.class
    })
    static class Base {}

    @BeforeAll
    static void startServer() {
        server = LatchkeyServer.started();
        admin = Delivery.publisher(server);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void chooseNamespace(TestInfo test) {
        namespace = "n" + Integer.toHexString(test.getDisplayName().hashCode());
        delivery = new Delivery(server, admin, namespace);
    }

    @AfterEach
    void stopApplication() {
        if (context != null) {
            context.close();
        }
    }

    void given(String key, String value) {
        admin.publish(key.startsWith("/") ? key.substring(1) : namespace + "/" + key, value)
                .toCompletableFuture()
                .join();
    }

    void start(Class<?>... beans) {
        startWith("optional:latchkey:" + namespace, beans);
    }

    void startWith(String imports, Class<?>... beans) {
        List<Class<?>> sources = new ArrayList<>(List.of(beans));
        sources.add(Base.class);
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of(
                "--spring.main.banner-mode=off",
                "--latchkey.servers=" + server.connectString(),
                "--spring.config.import=" + imports));
        context = SpringApplication.run(sources.toArray(Class<?>[]::new), all.toArray(String[]::new));
    }

    String put(String key, String value) throws Exception {
        return delivery.of(Map.of(key, value));
    }

    String delete(String key) throws Exception {
        return delivery.settled(admin.release()
                .remove(namespace + "/" + key)
                .publish()
                .toCompletableFuture()
                .join());
    }
}
