package io.latchkey.spring.autoconfigure;

import io.latchkey.client.metrics.ConfigViewMetrics;
import io.latchkey.client.metrics.LockClientMetrics;
import io.latchkey.spring.internal.connection.LockClients;
import io.latchkey.spring.internal.refresh.ConfigWatchLifecycle;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** Registers meters for locks and imported namespaces if Micrometer is on the class path. */
@AutoConfiguration(after = LatchkeyAutoConfiguration.class)
@ConditionalOnClass(MeterRegistry.class)
public class MetricsAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    LockClientMetrics latchkeyLockMetrics(LockClients clients) {
        return new LockClientMetrics(clients::usage);
    }

    @Bean
    ConfigWatchLifecycle.ViewListener latchkeyConfigMetrics(ObjectProvider<MeterRegistry> registry) {
        return view -> registry.ifUnique(new ConfigViewMetrics(view)::bindTo);
    }
}
