package io.latchkey.spring.autoconfigure;

import io.latchkey.spring.ConfigurationChanged;
import io.latchkey.spring.internal.beans.SpringCloudBridge;
import java.lang.reflect.Method;
import java.util.HashSet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Integrates with Spring Cloud if it is on the class path. After a change, the {@code @RefreshScope} beans that depend
 * on it are re-created, and {@link EnvironmentChangeEvent} and {@link RefreshScopeRefreshedEvent} are published.
 */
@AutoConfiguration(after = LatchkeyAutoConfiguration.class)
@ConditionalOnClass(RefreshScope.class)
public class RefreshScopeAutoConfiguration {

    @Bean
    Bridge latchkeyScopeRefresher(ApplicationContext context, ObjectProvider<RefreshScope> scope) {
        return new Bridge(context, scope);
    }

    static final class Bridge implements SpringCloudBridge, SmartApplicationListener {
        private static final String ROUTES_RELOADED =
                "org.springframework.cloud.gateway.event.RefreshRoutesResultEvent";
        private static final String ROUTES = "spring.cloud.gateway.server.webflux.routes";

        private final ApplicationContext context;
        private final ObjectProvider<RefreshScope> scope;
        private volatile @Nullable ConfigurationChanged latest;

        Bridge(ApplicationContext context, ObjectProvider<RefreshScope> scope) {
            this.context = context;
            this.scope = scope;
        }

        @Override
        public void destroy(String beanName) {
            scope.ifAvailable(refresh -> refresh.refresh(beanName));
        }

        /**
         * The event's source is the environment. If it were the context, Spring Cloud would destroy and initialize every
         * properties bean again, including those that the change does not affect.
         */
        @Override
        public void publish(ConfigurationChanged change) {
            latest = change;
            context.publishEvent(new EnvironmentChangeEvent(context.getEnvironment(), new HashSet<>(change.names())));
            context.publishEvent(new RefreshScopeRefreshedEvent());
        }

        @Override
        public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
            return type.getName().equals(ROUTES_RELOADED);
        }

        /** Spring Cloud Gateway reloads its routes on these events and reports the result, which confirms them. */
        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            ConfigurationChanged change = latest;
            Method success = ClassUtils.getMethodIfAvailable(event.getClass(), "isSuccess");
            if (change != null
                    && success != null
                    && Boolean.TRUE.equals(ReflectionUtils.invokeMethod(success, event))) {
                change.confirm(ROUTES);
            }
        }
    }
}
