package io.latchkey.spring.autoconfigure;

import io.latchkey.spring.LatchkeyLockProvider;
import io.latchkey.spring.LatchkeyLockRegistry;
import io.latchkey.spring.internal.connection.LockClientSource;
import io.latchkey.spring.internal.connection.LockClients;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Configures locks for Spring Integration and ShedLock if they are on the classpath. Lock names are prefixed with the
 * application name, because other applications may have tasks with the same names.
 */
@AutoConfiguration(after = LatchkeyAutoConfiguration.class)
public class LocksAutoConfiguration {
    public static final String PREFIX = "latchkey.lock-prefix";

    private static String prefix(Environment environment, String use) {
        String application = environment.getProperty("spring.application.name", "");
        return environment.getProperty(PREFIX, application.isBlank() ? "spring" : application) + "/" + use;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockRegistry.class)
    static class SpringIntegration {
        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        LatchkeyLockRegistry latchkeyLockRegistry(LockClients clients, Environment environment) {
            return new LatchkeyLockRegistry(clients::client, prefix(environment, "integration"));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockProvider.class)
    static class ShedLocks {
        @Bean
        @ConditionalOnMissingBean(LockProvider.class)
        LatchkeyLockProvider latchkeyLockProvider(LockClientSource clients, Environment environment) {
            return new LatchkeyLockProvider(clients::reachableClient, prefix(environment, "tasks"));
        }
    }
}
