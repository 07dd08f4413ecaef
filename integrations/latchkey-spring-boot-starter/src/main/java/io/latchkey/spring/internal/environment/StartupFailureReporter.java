package io.latchkey.spring.internal.environment;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LatchkeyException;
import io.latchkey.protocol.HealthReport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Rejects the gray changes with which an application failed to start. It connects again for this, because the
 * application has no subscription between loading its namespaces and the end of the context refresh.
 */
public final class StartupFailureReporter implements ApplicationListener<SpringApplicationEvent>, Ordered {
    private static final Logger LOG = LoggerFactory.getLogger(StartupFailureReporter.class);

    private @Nullable ConfigurableEnvironment environment;

    /** Another listener can fail as soon as the namespaces are loaded. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
            environment = prepared.getEnvironment();
        } else if (event instanceof ApplicationFailedEvent failed && environment != null) {
            ImportedNamespace.in(environment).forEach(namespace -> report(namespace, failed.getException()));
        }
    }

    /** Describes a failure without its message, which may contain a secret. */
    public static String reason(Throwable failure) {
        return HealthReport.CRASHED + "the application failed to start with "
                + NestedExceptionUtils.getMostSpecificCause(failure).getClass().getName();
    }

    static void report(ImportedNamespace namespace, Throwable failure) {
        if (!namespace.startedGray()) {
            return;
        }
        LatchkeyResource resource = namespace.resource;
        try (ConfigClient client = ConfigClient.connect(resource.options);
                ConfigView view = resource.openUnacknowledged(client)) {
            view.ready(resource.options.requestTimeout()).reportUnhealthy(reason(failure));
        } catch (LatchkeyException e) {
            LOG.warn("Cannot report the startup failure to {}: {}", resource, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
