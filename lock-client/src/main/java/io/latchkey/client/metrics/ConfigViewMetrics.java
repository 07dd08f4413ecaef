package io.latchkey.client.metrics;

import io.latchkey.client.ConfigEntry;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigView;
import io.latchkey.client.WhyUnused;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Micrometer gauges for one {@link ConfigView}. Every gauge has a {@code prefix} tag. Thread-safe.
 *
 * <table>
 * <caption>Gauges</caption>
 * <tr><th>Name</th><th>Value</th></tr>
 * <tr><td>{@code latchkey.client.config.version}</td><td>Version of each {@code key}, for the first 1,000 keys</td></tr>
 * <tr><td>{@code latchkey.client.config.refused}</td><td>Number of keys whose value was rejected</td></tr>
 * <tr><td>{@code latchkey.client.config.overridden}</td><td>Number of keys overridden by another source</td></tr>
 * <tr><td>{@code latchkey.client.config.restart}</td><td>Number of keys whose value requires a restart</td></tr>
 * <tr><td>{@code latchkey.client.config.unconfirmed}</td><td>Number of keys whose previous value may still be in
 * use</td></tr>
 * <tr><td>{@code latchkey.client.config.live}</td><td>1 while the view is up to date, 0 if it may be stale</td></tr>
 * </table>
 */
public final class ConfigViewMetrics implements MeterBinder {
    private static final int KEYS_MAX = 1000;

    private final ConfigView view;

    /** Creates the gauges for {@code view}; {@link #bindTo} registers them. */
    public ConfigViewMetrics(ConfigView view) {
        this.view = view;
    }

    /** Registers the gauges. They track the view until it is closed. */
    @Override
    public void bindTo(MeterRegistry registry) {
        Tags prefix = Tags.of("prefix", view.prefix());
        Gauge.builder("latchkey.client.config.live", view, v -> v.state() == ConfigView.State.LIVE ? 1 : 0)
                .description("Whether the application's configuration is up to date")
                .tags(prefix)
                .strongReference(true)
                .register(registry);
        count(WhyUnused.REFUSED, "Keys whose published value the application rejected", prefix, registry);
        count(WhyUnused.OVERRIDDEN, "Keys that are overridden by another property source", prefix, registry);
        count(WhyUnused.RESTART, "Keys whose published value takes effect after a restart", prefix, registry);
        Gauge.builder(
                        "latchkey.client.config.unconfirmed",
                        view,
                        v -> v.unconfirmed().size())
                .description("Keys whose previous value may still be in use")
                .tags(prefix)
                .strongReference(true)
                .register(registry);
        MultiGauge versions = MultiGauge.builder("latchkey.client.config.version")
                .description("Version of a key that the application has received")
                .tags(prefix)
                .register(registry);
        ReentrantLock turn = new ReentrantLock(); // Ensures that the last update to finish has the newest keys.
        Runnable update = () -> {
            turn.lock();
            try {
                versions.register(rows());
            } finally {
                turn.unlock();
            }
        };
        view.onChange(change -> {
            if (change.before() == null || change.after() == null) {
                update.run();
            }
        });
        var unused = view.readyAsync().thenRun(update);
    }

    private void count(WhyUnused kind, String description, Tags prefix, MeterRegistry registry) {
        Gauge.builder(
                        "latchkey.client.config." + kind.name().toLowerCase(Locale.ROOT),
                        view,
                        v -> v.unused().values().stream()
                                .filter(reason -> reason.kind() == kind)
                                .count())
                .description(description)
                .tags(prefix)
                .strongReference(true)
                .register(registry);
    }

    private List<MultiGauge.Row<?>> rows() {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        view.keys().stream()
                .filter(key -> !Double.isNaN(version(key)))
                .limit(KEYS_MAX)
                .forEach(key -> rows.add(MultiGauge.Row.of(Tags.of("key", key), () -> version(key))));
        return rows;
    }

    private double version(String key) {
        try {
            return view.entry(key)
                    .map(ConfigEntry::version)
                    .map(Integer::doubleValue)
                    .orElse(Double.NaN);
        } catch (ConfigFormatException e) {
            return Double.NaN; // The value is not text.
        }
    }
}
