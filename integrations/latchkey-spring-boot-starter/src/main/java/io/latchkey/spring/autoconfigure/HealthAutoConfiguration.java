package io.latchkey.spring.autoconfigure;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.WhyUnused;
import io.latchkey.spring.internal.connection.LazyClient;
import io.latchkey.spring.internal.election.ElectionLifecycle;
import io.latchkey.spring.internal.refresh.ConfigWatchLifecycle;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Adds the {@code latchkey} health indicator if Actuator is on the class path. It is never {@code DOWN}, because an
 * outage would otherwise remove all instances from their load balancers at once. Its details list the connection
 * states, stale imports, failed elections and the keys that are not applied.
 * Spring Boot 3 and 4 declare the indicator type in different packages.
 */
@AutoConfiguration(after = LatchkeyAutoConfiguration.class)
@ConditionalOnExpression("${management.health.latchkey.enabled:${management.health.defaults.enabled:true}}")
public class HealthAutoConfiguration {

    @Bean
    Report latchkeyHealthReport(
            ObjectProvider<LazyClient<?>> connections,
            ObjectProvider<ConfigWatchLifecycle> configuration,
            ObjectProvider<ElectionLifecycle> elections) {
        return new Report(connections, configuration, elections);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    static class SpringBoot3 {
        @Bean
        org.springframework.boot.actuate.health.HealthIndicator latchkeyHealthIndicator(Report report) {
            return () -> {
                Map<String, ConnectionState> states = report.states();
                return org.springframework.boot.actuate.health.Health.status(Report.status(states.values()))
                        .withDetails(report.details(states))
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.health.contributor.HealthIndicator.class)
    static class SpringBoot4 {
        @Bean
        org.springframework.boot.health.contributor.HealthIndicator latchkeyHealthIndicator(Report report) {
            return () -> {
                Map<String, ConnectionState> states = report.states();
                return org.springframework.boot.health.contributor.Health.status(Report.status(states.values()))
                        .withDetails(report.details(states))
                        .build();
            };
        }
    }

    /** The state of the connections and of the imported keys. */
    record Report(
            ObjectProvider<LazyClient<?>> connections,
            ObjectProvider<ConfigWatchLifecycle> configuration,
            ObjectProvider<ElectionLifecycle> elections) {
        /** Returns the state of each client that is in use. */
        Map<String, ConnectionState> states() {
            Map<String, ConnectionState> states = new LinkedHashMap<>();
            connections.forEach(connection -> {
                ConnectionState state = connection.state();
                if (state != null) {
                    states.put(connection.toString(), state);
                }
            });
            return states;
        }

        /** {@code UP} if all are connected, and otherwise {@code UNKNOWN}, which does not affect the overall status. */
        static String status(Collection<ConnectionState> states) {
            boolean allConnected = states.stream().allMatch(ConnectionState.CONNECTED::equals);
            return allConnected && !states.isEmpty() ? "UP" : "UNKNOWN";
        }

        /**
         * The details do not affect the status. The previous values stay in use, and a probe that restarted every denied
         * instance would lose them.
         */
        Map<String, Object> details(Map<String, ConnectionState> states) {
            Map<String, Object> details = new LinkedHashMap<>(states);
            for (WhyUnused kind : WhyUnused.values()) {
                Map<String, String> reasons = new TreeMap<>();
                for (ConfigWatchLifecycle each : configuration.stream().toList()) {
                    each.unused().forEach((key, reason) -> {
                        if (reason.kind() == kind) {
                            reasons.put(key, reason.text());
                        }
                    });
                    if (kind == WhyUnused.RESTART) {
                        reasons.putAll(each.awaitingRestart());
                    }
                }
                if (!reasons.isEmpty()) {
                    details.put(kind.name().toLowerCase(Locale.ROOT), reasons);
                }
            }
            putMerged(details, "unconfirmed", configuration.stream().map(ConfigWatchLifecycle::unconfirmed));
            putMerged(details, "stale", configuration.stream().map(ConfigWatchLifecycle::stale));
            putMerged(details, "failedElections", elections.stream().map(ElectionLifecycle::failures));
            return details;
        }

        private static void putMerged(Map<String, Object> details, String name, Stream<Map<String, String>> parts) {
            Map<String, String> merged = new TreeMap<>();
            parts.forEach(merged::putAll);
            if (!merged.isEmpty()) {
                details.put(name, merged);
            }
        }
    }
}
