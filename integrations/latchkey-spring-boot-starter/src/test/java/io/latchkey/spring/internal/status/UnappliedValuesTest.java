package io.latchkey.spring.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.spring.ConfigurationChanged;
import io.latchkey.spring.Delivery;
import io.latchkey.spring.internal.refresh.ConfigWatchLifecycle;
import io.latchkey.test.LatchkeyServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/** An instance reports the reason for each published value that it does not use. */
@Tag("e2e")
class UnappliedValuesTest {
    private static LatchkeyServer server;
    private static ConfigClient admin;

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableConfigurationProperties({Fixed.class, Pool.class})
    static class App {
        private final Environment environment;

        App(Environment environment) {
            this.environment = environment;
        }

        @Bean
        StringBuilder once(@Value("${once:a}") String text) {
            return new StringBuilder(text);
        }

        @Bean
        @ConditionalOnProperty("feature.on")
        StringBuilder feature() {
            return new StringBuilder("feature");
        }

        @EventListener
        void on(ConfigurationChanged change) {
            if (change.names().contains("heard") && "bad".equals(environment.getProperty("heard"))) {
                throw new IllegalStateException("on purpose");
            }
        }
    }

    @ConfigurationProperties("fixed")
    record Fixed(@DefaultValue("1") int size) {}

    @ConfigurationProperties("pool")
    static class Pool {
        private volatile int max = 10;

        public int getMax() {
            return max;
        }

        public void setMax(int max) {
            this.max = max;
        }
    }

    @BeforeAll
    static void start() {
        server = LatchkeyServer.started();
        admin = Delivery.publisher(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static ConfigurableApplicationContext run(String namespace, String... more) {
        return run(App.class, namespace, more);
    }

    private static ConfigurableApplicationContext run(Class<?> extraSource, String namespace, String... more) {
        List<String> arguments = new ArrayList<>(List.of(more));
        arguments.add("--spring.main.banner-mode=off");
        arguments.add("--latchkey.servers=" + server.connectString());
        arguments.add("--spring.config.import=optional:latchkey:" + namespace);
        return SpringApplication.run(new Class<?>[] {App.class, extraSource}, arguments.toArray(String[]::new));
    }

    /** Publishes during startup, after the application has read the namespace and before it watches it. */
    static class PublishesDuringStartup {
        private final long zxid = admin.release()
                .put("meanwhile/pool.max", "30")
                .publish()
                .toCompletableFuture()
                .join();
    }

    /** Replaces the property source with a copy, as libraries that cache properties do. */
    static class PropertySourceCopier implements BeanFactoryPostProcessor, EnvironmentAware {
        private @Nullable ConfigurableEnvironment environment;

        @Override
        public void setEnvironment(Environment environment) {
            this.environment = (ConfigurableEnvironment) environment;
        }

        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
            MutablePropertySources all = environment.getPropertySources();
            PropertySource<?> source = all.get("latchkey:copied");
            all.replace(
                    source.getName(),
                    new MapPropertySource("a copy", new HashMap<>(((MapPropertySource) source).getSource())));
        }
    }

    private static Map<String, String> refused(ConfigurableApplicationContext context) {
        return context.getBean(ConfigWatchLifecycle.class).unused().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().text()));
    }

    @Test
    void invalid_key_holds_back_the_other_keys_of_the_release() throws Exception {
        try (ConfigurableApplicationContext context = run("two")) {
            Delivery delivery = new Delivery(server, admin, "two");
            String status = delivery.of(Map.of("greeting", "servus", "pool.max", "many", "zone", "a"));
            assertThat(status).contains("\"refused\":1", "'pool.max'");
            assertThat(refused(context)).containsOnlyKeys("two/greeting", "two/pool.max", "two/zone");
            assertThat(context.getEnvironment().getProperty("greeting")).isNull();
            assertThat(delivery.of(Map.of("pool.max", "30"))).contains("\"applied\":1");
            assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("servus");
            assertThat(refused(context)).isEmpty();
        }
    }

    @Test
    void key_overridden_by_the_command_line_is_reported_on_change_and_at_startup() throws Exception {
        String[] above = {"--above=here", "--file.above=here"};
        Delivery delivery = new Delivery(server, admin, "above");
        try (ConfigurableApplicationContext context = run("above", above)) {
            assertThat(delivery.of(Map.of("above", "there")))
                    .contains("\"overridden\":1", "overridden by the command line");
            assertThat(delivery.of(Map.of("app.yaml", "file: {above: there, free: 1}")))
                    .contains("overridden by the command line (file.above)");
            assertThat(delivery.of(Map.of("app.yaml", "file: {above: there, free: 2}")))
                    .as("the changed property is applied")
                    .contains("\"applied\":1");
            assertThat(refused(context)).containsOnlyKeys("above/above");
        }
        try (ConfigurableApplicationContext context = run("above", above)) {
            delivery.of(Map.of("tick", "1"));
            assertThat(refused(context)).containsOnlyKeys("above/above", "above/app.yaml");
        }
        try (ConfigurableApplicationContext context = run("above")) {
            delivery.of(Map.of("tick", "2"));
            assertThat(refused(context)).isEmpty();
        }
    }

    @Test
    void local_profile_file_is_named_with_the_remedy(@TempDir Path local) throws Exception {
        Files.writeString(local.resolve("application.yml"), "spring.config.import: latchkey:packaged");
        Files.writeString(local.resolve("application-druid.yml"), "pool.max: 20");
        admin.publish("packaged/application-druid.yml", "pool.max: 40")
                .toCompletableFuture()
                .join();
        try (ConfigurableApplicationContext context = SpringApplication.run(
                App.class,
                "--latchkey.servers=" + server.connectString(),
                "--spring.config.location=" + local.toUri(),
                "--spring.profiles.active=druid")) {
            new Delivery(server, admin, "packaged").of(Map.of("tick", "1"));
            assertThat(context.getBean(Pool.class).getMax()).isEqualTo(20);
            assertThat(refused(context).get("packaged/application-druid.yml"))
                    .startsWith("overridden by the local file application-druid.yml (pool.max); remove the property");
        }
    }

    @Test
    void list_is_overridden_as_a_whole_by_a_source_that_defines_any_element() throws Exception {
        Delivery delivery = new Delivery(server, admin, "lists");
        try (ConfigurableApplicationContext context = run("lists", "--hosts[0]=x")) {
            assertThat(delivery.of(Map.of("hosts", "l,m")))
                    .contains("\"overridden\":1", "overridden by the command line");
            assertThat(delivery.of(Map.of("ports", "1,2"))).contains("\"applied\":1");
            assertThat(delivery.of(Map.of("ports[0]", "3"))).contains("lists/ports");
            assertThat(refused(context)).containsOnlyKeys("lists/hosts", "lists/ports[0]");
        }
    }

    @Test
    void value_read_at_startup_requires_a_restart_until_it_is_reverted() throws Exception {
        Map<String, String> before = Map.of(
                "fixed.size", "1", "once", "a", "feature.on", "false", "spring.task.execution.pool.core-size", "8");
        Map<String, String> after = Map.of(
                "fixed.size", "2", "once", "b", "feature.on", "true", "spring.task.execution.pool.core-size", "9");
        admin.publish("made/free", "1").toCompletableFuture().join();
        try (ConfigurableApplicationContext context = run("made")) {
            Delivery delivery = new Delivery(server, admin, "made");
            assertThat(delivery.of(before)).contains("\"applied\":1");
            assertThat(delivery.of(after)).contains("\"restart\":1", "needs a restart: ");
            assertThat(refused(context))
                    .hasSize(4)
                    .allSatisfy((key, reason) -> assertThat(reason).startsWith("needs a restart: "));
            assertThat(delivery.of(Map.of("free", "2", "fixed.other", "1"))).contains("\"applied\":1");
            assertThat(refused(context)).hasSize(4);
            assertThat(delivery.of(before)).contains("\"applied\":1");
            assertThat(refused(context)).isEmpty();
            assertThat(delivery.of(Map.of("fixed.size", "many"))).contains("'fixed.size'");
        }
    }

    @Test
    void listener_exception_rejects_and_rolls_back_the_change() throws Exception {
        try (ConfigurableApplicationContext context = run("heard")) {
            Delivery delivery = new Delivery(server, admin, "heard");
            assertThat(delivery.of(Map.of("heard", "bad", "other", "1")))
                    .contains("\"refused\":1", "a listener failed: java.lang.IllegalStateException")
                    .doesNotContain("on purpose");
            assertThat(context.getEnvironment().getProperty("heard"))
                    .as("rolled back")
                    .isNull();
            assertThat(delivery.of(Map.of("pool.max", "30"))).contains("\"refused\":1");
            assertThat(delivery.of(Map.of("heard", "good"))).contains("\"applied\":1");
            assertThat(refused(context)).isEmpty();
        }
    }

    @Test
    void value_published_during_startup_is_applied_to_the_beans() throws Exception {
        admin.publish("meanwhile/pool.max", "20").toCompletableFuture().join();
        try (ConfigurableApplicationContext context = run(PublishesDuringStartup.class, "meanwhile")) {
            long zxid = context.getBean(PublishesDuringStartup.class).zxid;
            assertThat(new Delivery(server, admin, "meanwhile").settled(zxid)).contains("\"applied\":1");
            assertThat(context.getBean(Pool.class).getMax()).isEqualTo(30);
        }
    }

    @Test
    void copied_property_source_is_reported_as_requiring_a_restart() throws Exception {
        admin.publish("copied/pool.max", "20").toCompletableFuture().join();
        try (ConfigurableApplicationContext context = run(PropertySourceCopier.class, "copied")) {
            Delivery delivery = new Delivery(server, admin, "copied");
            assertThat(delivery.of(Map.of("pool.max", "30")))
                    .contains("needs a restart: another library keeps a copy of the application's properties");
            assertThat(delivery.of(Map.of("pool.max", "20"))).contains("\"applied\":1");
        }
    }

    @Test
    void logger_levels_are_updated_and_an_invalid_level_is_rejected() throws Exception {
        ch.qos.logback.classic.Logger logger =
                (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("com.example.Levels");
        try (ConfigurableApplicationContext context = run("levels")) {
            Delivery delivery = new Delivery(server, admin, "levels");
            assertThat(delivery.of(Map.of("logging.level.com.example.Levels", "trace")))
                    .contains("\"applied\":1");
            assertThat(logger.isTraceEnabled()).isTrue();
            assertThat(delivery.of(Map.of("logging.level.com.example.Levels", "loud")))
                    .contains("\"refused\":1", "log level");
            assertThat(delivery.of(Map.of("logging.level.com.example.Levels", "off")))
                    .contains("\"applied\":1");
            assertThat(logger.isErrorEnabled()).isFalse();
            assertThat(refused(context)).isEmpty();
        }
    }
}
