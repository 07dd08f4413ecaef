package io.latchkey.spring.internal.refresh;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.UnusedReason;
import io.latchkey.protocol.HealthReport;
import io.latchkey.spring.internal.connection.LazyClient;
import io.latchkey.spring.internal.connection.LogRedaction;
import io.latchkey.spring.internal.environment.StartupFailureReporter;
import io.latchkey.spring.internal.health.CanaryHealthMonitor;
import io.latchkey.spring.internal.health.HealthSource;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ExitCodeEvent;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.Ordered;

/** Watches the imported namespaces, if there are any, from when all singletons exist until the application stops. */
public final class ConfigWatchLifecycle implements SmartLifecycle, SmartApplicationListener {
    /** Spring Cloud publishes this event after it has reloaded the environment, and then rebinds the beans. */
    private static final String ENVIRONMENT_CHANGED =
            "org.springframework.cloud.context.environment.EnvironmentChangeEvent";

    private final ConfigurableApplicationContext context;
    private final LazyClient<ConfigClient> connection;
    private final Consumer<ConfigView> onOpened;
    private volatile @Nullable ConfigRefresher refresher;

    /** @param onOpened receives the view of each namespace */
    public ConfigWatchLifecycle(
            ConfigurableApplicationContext context,
            LazyClient<ConfigClient> connection,
            Consumer<ConfigView> onOpened) {
        this.context = context;
        this.connection = connection;
        this.onOpened = onOpened;
    }

    /** Returns the lifecycle for a child context, which shares this connection. */
    ConfigWatchLifecycle forChild(ConfigurableApplicationContext child) {
        return new ConfigWatchLifecycle(child, connection, view -> {});
    }

    @Override
    public void start() {
        Reconciler reconciler = Reconciler.of(context);
        if (reconciler != null) {
            LogRedaction redaction = LogRedaction.of(context);
            ConfigRefresher started = new ConfigRefresher(
                    reconciler,
                    new CanaryHealthMonitor(
                            context.getBeanProvider(HealthSource.class).stream().toList(),
                            context.getBeanProvider(ApplicationAvailability.class)
                                    .getIfUnique(),
                            redaction),
                    redaction);
            started.start(connection, onOpened);
            refresher = started;
        }
    }

    @Override
    public void stop() {
        ConfigRefresher current = refresher;
        if (current != null) {
            current.close();
            refresher = null;
        }
    }

    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return type == ContextClosedEvent.class
                || type == ExitCodeEvent.class
                || type == ApplicationFailedEvent.class
                || type.getName().equals(ENVIRONMENT_CHANGED);
    }

    /** Other listeners can delay the shutdown, or read the reloaded environment. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    /** Closing the context looks like a clean exit, so a failure is reported before it. */
    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        ConfigRefresher current = refresher;
        if (current == null) {
            return;
        }
        if (event instanceof ContextClosedEvent && context.equals(event.getSource())) {
            current.stopHealthChecks();
        } else if (event instanceof ExitCodeEvent exit && exit.getExitCode() != 0) {
            current.reportUnhealthy(HealthReport.CRASHED + "the application exited with status " + exit.getExitCode());
        } else if (event instanceof ApplicationFailedEvent failed) {
            current.reportUnhealthy(StartupFailureReporter.reason(failed.getException()));
        } else if (event.getClass().getName().equals(ENVIRONMENT_CHANGED)) {
            current.reinstall(context.getEnvironment());
        }
    }

    /** Returns the imports that receive no changes, with the causes. */
    public Map<String, String> stale() {
        ConfigRefresher current = refresher;
        return current == null ? Map.of() : current.stale(connection);
    }

    /** Returns the keys whose values are not in use, with the reasons. */
    public Map<String, UnusedReason> unused() {
        ConfigRefresher current = refresher;
        return current == null ? Map.of() : current.collect(ConfigView::unused);
    }

    /** Returns the properties that await a restart although a later change of their file is applied, with the reasons. */
    public Map<String, String> awaitingRestart() {
        Reconciler reconciler = Reconciler.of(context);
        return reconciler == null ? Map.of() : reconciler.awaitingRestart();
    }

    /** Returns the keys whose previous values may still be in use, with the reasons. */
    public Map<String, String> unconfirmed() {
        ConfigRefresher current = refresher;
        return current == null ? Map.of() : current.collect(ConfigView::unconfirmed);
    }

    @Override
    public boolean isRunning() {
        return refresher != null;
    }

    /** Receives the view of each imported namespace when the application starts watching it. */
    @FunctionalInterface
    public interface ViewListener {
        void onOpened(ConfigView view);
    }
}
