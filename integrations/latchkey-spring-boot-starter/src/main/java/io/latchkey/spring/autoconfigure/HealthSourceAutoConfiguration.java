package io.latchkey.spring.autoconfigure;

import io.latchkey.spring.internal.health.CanaryHealthMonitor;
import io.latchkey.spring.internal.health.HealthSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Provides the application's health indicators to {@link CanaryHealthMonitor} if Actuator is on the class path. */
@AutoConfiguration
public class HealthSourceAutoConfiguration {
    private static final String MONO = "reactor.core.publisher.Mono";

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    static class SpringBoot3Source {
        @Bean
        HealthSource latchkeyHealthSource3(ListableBeanFactory beans) {
            return () -> {
                Map<String, Supplier<String>> found = new TreeMap<>();
                beans.getBeansOfType(org.springframework.boot.actuate.health.HealthContributor.class)
                        .forEach((name, each) -> collect(name, each, found));
                return found;
            };
        }

        private static void collect(
                String name,
                org.springframework.boot.actuate.health.HealthContributor contributor,
                Map<String, Supplier<String>> found) {
            if (contributor instanceof org.springframework.boot.actuate.health.CompositeHealthContributor composite) {
                composite.forEach(each -> collect(name + "/" + each.getName(), each.getContributor(), found));
            } else if (contributor instanceof org.springframework.boot.actuate.health.HealthIndicator indicator) {
                found.put(name, () -> {
                    var health = indicator.health();
                    return health == null ? "UNKNOWN" : health.getStatus().getCode();
                });
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = org.springframework.boot.actuate.health.HealthIndicator.class, name = MONO)
    static class SpringBoot3ReactiveSource {
        @Bean
        HealthSource latchkeyReactiveHealthSource3(ListableBeanFactory beans) {
            return () -> {
                Map<String, Supplier<String>> found = new TreeMap<>();
                beans.getBeansOfType(org.springframework.boot.actuate.health.ReactiveHealthContributor.class)
                        .forEach((name, each) -> collect(name, each, found));
                return found;
            };
        }

        private static void collect(
                String name,
                org.springframework.boot.actuate.health.ReactiveHealthContributor contributor,
                Map<String, Supplier<String>> found) {
            if (contributor
                    instanceof org.springframework.boot.actuate.health.CompositeReactiveHealthContributor composite) {
                composite.forEach(each -> collect(name + "/" + each.getName(), each.getContributor(), found));
            } else if (contributor
                    instanceof org.springframework.boot.actuate.health.ReactiveHealthIndicator indicator) {
                found.put(name, () -> {
                    var health = indicator.health().block();
                    return health == null ? "UNKNOWN" : health.getStatus().getCode();
                });
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.health.contributor.HealthIndicator.class)
    static class SpringBoot4Source {
        @Bean
        HealthSource latchkeyHealthSource4(ListableBeanFactory beans) {
            return () -> {
                Map<String, Supplier<String>> found = new TreeMap<>();
                beans.getBeansOfType(org.springframework.boot.health.contributor.HealthContributor.class)
                        .forEach((name, each) -> collect(name, each, found));
                return found;
            };
        }

        private static void collect(
                String name,
                org.springframework.boot.health.contributor.HealthContributor contributor,
                Map<String, Supplier<String>> found) {
            if (contributor
                    instanceof org.springframework.boot.health.contributor.CompositeHealthContributor composite) {
                composite.forEach(each -> collect(name + "/" + each.name(), each.contributor(), found));
            } else if (contributor instanceof org.springframework.boot.health.contributor.HealthIndicator indicator) {
                found.put(name, () -> {
                    var health = indicator.health();
                    return health == null ? "UNKNOWN" : health.getStatus().getCode();
                });
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = org.springframework.boot.health.contributor.HealthIndicator.class, name = MONO)
    static class SpringBoot4ReactiveSource {
        @Bean
        HealthSource latchkeyReactiveHealthSource4(ListableBeanFactory beans) {
            return () -> {
                Map<String, Supplier<String>> found = new TreeMap<>();
                beans.getBeansOfType(org.springframework.boot.health.contributor.ReactiveHealthContributor.class)
                        .forEach((name, each) -> collect(name, each, found));
                return found;
            };
        }

        private static void collect(
                String name,
                org.springframework.boot.health.contributor.ReactiveHealthContributor contributor,
                Map<String, Supplier<String>> found) {
            if (contributor
                    instanceof
                    org.springframework.boot.health.contributor.CompositeReactiveHealthContributor composite) {
                composite.forEach(each -> collect(name + "/" + each.name(), each.contributor(), found));
            } else if (contributor
                    instanceof org.springframework.boot.health.contributor.ReactiveHealthIndicator indicator) {
                found.put(name, () -> {
                    var health = indicator.health().block();
                    return health == null ? "UNKNOWN" : health.getStatus().getCode();
                });
            }
        }
    }
}
