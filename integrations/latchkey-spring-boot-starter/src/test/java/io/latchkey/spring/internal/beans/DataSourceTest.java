package io.latchkey.spring.internal.beans;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.latchkey.client.ConfigClient;
import io.latchkey.spring.Delivery;
import io.latchkey.test.LatchkeyServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The password of a database changes while an application has connections to it. */
@Tag("e2e")
class DataSourceTest {
    private static final String DATABASE = "jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1";

    /** The default size of a Hikari pool. */
    private static final int POOL_SIZE = 10;

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class App {}

    @Test
    void pool_applies_a_new_password_but_a_new_url_requires_a_restart() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started();
                Connection database = DriverManager.getConnection(DATABASE, "shop", "first")) {
            ConfigClient admin = Delivery.publisher(server);
            Delivery delivery = new Delivery(server, admin, "data");
            admin.publish("data/spring.datasource.username", "shop")
                    .toCompletableFuture()
                    .join();
            admin.publish("data/spring.datasource.password", "first")
                    .toCompletableFuture()
                    .join();
            try (ConfigurableApplicationContext context = SpringApplication.run(
                    App.class,
                    "--spring.main.banner-mode=off",
                    "--spring.datasource.url=${database:" + DATABASE + "}",
                    "--latchkey.servers=" + server.connectString(),
                    "--spring.config.import=latchkey:data")) {
                DataSource pool = context.getBean(DataSource.class);
                pool.getConnection().close();
                database.createStatement().execute("ALTER USER shop SET PASSWORD 'second'");
                assertThat(delivery.of(Map.of("spring.datasource.password", "second")))
                        .contains("\"applied\":1");
                List<Connection> all = new ArrayList<>();
                for (int i = 0; i < POOL_SIZE; i++) { // fills the pool, which forces new connections
                    all.add(pool.getConnection());
                }
                for (Connection each : all) {
                    each.close();
                }
                assertThat(delivery.of(Map.of("database", "jdbc:h2:mem:other")))
                        .contains("\"restart\":1", "needs a restart");
                assertThat(delivery.of(Map.of("database", DATABASE))).contains("\"applied\":1");
            }
        }
    }

    @EnableAutoConfiguration
    static class OwnPool {
        @Bean
        @ConfigurationProperties("db")
        HikariDataSource pool() {
            return new HikariDataSource();
        }
    }

    static Stream<Arguments> pools() {
        return Stream.of(
                Arguments.of(App.class, "spring.datasource.url", "spring.datasource.", "spring.datasource.hikari."),
                Arguments.of(
                        App.class, "spring.datasource.url", "spring.datasource.hikari.", "spring.datasource.hikari."),
                Arguments.of(OwnPool.class, "db.jdbc-url", "db.", "db."));
    }

    @ParameterizedTest
    @MethodSource("pools")
    void new_credentials_are_deferred_while_a_url_change_awaits_a_restart(
            Class<?> application, String url, String credentials, String tuning) throws Exception {
        String first = "jdbc:h2:mem:" + credentials + "first";
        try (LatchkeyServer server = LatchkeyServer.started();
                Connection database = DriverManager.getConnection(first, "shop", "old")) {
            ConfigClient admin = Delivery.publisher(server);
            Delivery delivery = new Delivery(server, admin, "data");
            Map.of(url, first, credentials + "username", "shop", credentials + "password", "old")
                    .forEach((key, value) -> admin.publish("data/" + key, value)
                            .toCompletableFuture()
                            .join());
            try (ConfigurableApplicationContext context = SpringApplication.run(
                    application,
                    "--spring.main.banner-mode=off",
                    "--latchkey.servers=" + server.connectString(),
                    "--spring.config.import=latchkey:data")) {
                HikariDataSource pool = context.getBean(HikariDataSource.class);
                pool.getConnection().close();
                assertThat(delivery.of(Map.of(url, "jdbc:h2:mem:next", credentials + "password", "new")))
                        .contains("\"restart\":1", "keeps its credentials");
                assertThat(pool.getPassword()).isEqualTo("old");
                assertThat(delivery.of(Map.of(tuning + "maximum-pool-size", "12")))
                        .contains("\"applied\":1");
                assertThat(pool.getMaximumPoolSize()).isEqualTo(12);
                assertThat(delivery.of(Map.of(tuning + "auto-commit", "false"))).contains("\"restart\":1");

                database.createStatement().execute("ALTER USER shop SET PASSWORD 'new'");
                assertThat(delivery.of(Map.of(url, first))).contains("\"applied\":1");
                assertThat(pool.getPassword()).isEqualTo("new");
                assertThat(delivery.of(Map.of(credentials + "password", "old"))).contains("\"applied\":1");
                assertThat(pool.getPassword()).isEqualTo("old");
            }
        }
    }
}
