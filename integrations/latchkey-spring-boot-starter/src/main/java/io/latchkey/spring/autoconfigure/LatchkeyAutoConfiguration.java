package io.latchkey.spring.autoconfigure;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.spring.LatchkeyProperties;
import io.latchkey.spring.internal.aot.LatchkeyRuntimeHints;
import io.latchkey.spring.internal.connection.ClientOptionsMapper;
import io.latchkey.spring.internal.connection.LazyClient;
import io.latchkey.spring.internal.connection.LockTracing;
import io.latchkey.spring.internal.connection.ScopeCheck;
import io.latchkey.spring.internal.connection.UnknownProperties;
import io.latchkey.spring.internal.environment.EnabledProperty;
import io.latchkey.spring.internal.refresh.ConfigWatchLifecycle;
import io.latchkey.spring.internal.refresh.LiveConfigurationInitializer;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Auto-configures the lock and configuration clients, and live updates of imported namespaces. The clients connect on
 * first use and are closed after all other beans. An application's own {@link ClientOptions}, {@link LockClient} or
 * {@link ConfigClient} bean replaces the default one.
 */
@AutoConfiguration
@EnableConfigurationProperties(LatchkeyProperties.class)
@Import(LockBeansConfiguration.class)
@ImportRuntimeHints(LatchkeyRuntimeHints.class)
public class LatchkeyAutoConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(LatchkeyAutoConfiguration.class);

    @Bean
    @ConditionalOnMissingBean
    ClientOptions latchkeyClientOptions(LatchkeyProperties properties, Environment environment) {
        if (!EnabledProperty.isEnabled(environment)) {
            // Certificates, keys and the token file need not exist.
            return ClientOptions.builder(properties.servers())
                    .environment(Map.of())
                    .build();
        }
        return ClientOptionsMapper.map(
                properties, Binder.get(environment), environment.getProperty("spring.application.name"));
    }

    @Bean
    static ScopeCheck latchkeyScopeCheck(Environment environment) {
        return new ScopeCheck(
                EnabledProperty.isEnabled(environment) ? ClientOptionsMapper.scope(Binder.get(environment)) : "");
    }

    @Bean
    static ClientsLast latchkeyClientsLast() {
        return new ClientsLast();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean(LockClient.class)
    LazyClient<LockClient> latchkeyLazyLockClient(ClientOptions options, LockTracing tracing, ClientsLast last) {
        return last.closing(new LazyClient<>(
                "locks",
                options.connectTimeout(),
                () -> tracing.traced(LockClient.connectAsync(options)),
                LockClient::state,
                LockClient::close));
    }

    @Bean(destroyMethod = "")
    LazyClient<ConfigClient> latchkeyLazyConfigClient(ClientOptions options, ClientsLast last) {
        return last.closing(new LazyClient<>(
                "configuration",
                options.connectTimeout(),
                () -> ConfigClient.connectAsync(options),
                ConfigClient::state,
                ConfigClient::close));
    }

    /** Connects when a bean needs the client. */
    @Bean(destroyMethod = "")
    @Lazy
    @ConditionalOnMissingBean
    LockClient latchkeyLockClient(LazyClient<LockClient> connection) {
        return connection.client();
    }

    /** Connects when a bean needs the client. */
    @Bean(destroyMethod = "")
    @Lazy
    @ConditionalOnMissingBean
    ConfigClient latchkeyConfigClient(LazyClient<ConfigClient> connection) {
        return connection.client();
    }

    /** For contexts that are not started by {@code SpringApplication}, which do not run the initializer. */
    @Bean
    static BeanFactoryPostProcessor latchkeyLiveConfiguration() {
        return new LiveConfigurationInitializer.Fallback();
    }

    @Bean
    ConfigWatchLifecycle latchkeyConfigWatchLifecycle(
            ConfigurableApplicationContext context,
            LazyClient<ConfigClient> connection,
            ObjectProvider<ConfigWatchLifecycle.ViewListener> listeners) {
        return new ConfigWatchLifecycle(
                context, connection, view -> listeners.forEach(listener -> listener.onOpened(view)));
    }

    /**
     * Closes the clients after all other beans. Spring creates beans of this type first and destroys beans in reverse
     * order, so a task that shutdown waits for keeps its lock until it finishes.
     */
    static final class ClientsLast implements BeanFactoryPostProcessor, EnvironmentAware, DisposableBean {
        private final Deque<LazyClient<?>> clients = new ConcurrentLinkedDeque<>();

        private boolean enabled = true;

        @Override
        public void setEnvironment(Environment environment) {
            UnknownProperties.reject(Binder.get(environment)); // No other bean can have connected yet.
            enabled = EnabledProperty.isEnabled(environment);
            if (!enabled) {
                LOG.warn("latchkey.enabled is false: nothing is imported, locks fail, and no election is joined");
            }
        }

        /** Does nothing. The interface is implemented only to be created early. */
        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}

        /** Registers the client to be closed by this bean, and returns it. It never connects if the starter is disabled. */
        <C> LazyClient<C> closing(LazyClient<C> client) {
            if (!enabled) {
                client.disable();
            }
            clients.push(client);
            return client;
        }

        @Override
        public void destroy() {
            clients.forEach(LazyClient::close);
        }
    }
}
