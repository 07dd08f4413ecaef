package io.latchkey.server.monitoring;

import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DurationCounts;
import io.latchkey.zab.runtime.EngineStatus.EngineWork;
import io.latchkey.zab.runtime.ZabServer;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Engine and process metrics, using etcd's names where the meaning is the same. Values are read on scrape; nothing is
 * recorded here. Not thread-safe.
 */
public final class EngineMeterBinder {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ZabServer engine;

    public EngineMeterBinder(ZabServer engine) {
        this.engine = engine;
        // Register filters before any meter, or Micrometer warns. These two names fail Prometheus's own lint check.
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
        gauge(
                "latchkey.server.has.leader",
                "1 if this server has a leader.",
                s -> flag(s.state().inBroadcast()));
        gauge(
                "latchkey.server.is.leader",
                "1 if this server is the leader.",
                s -> flag(s.state().role() == Role.LEADING));
        gauge("latchkey.server.proposals.pending", "Writes accepted but not yet committed.", EngineStatus::pending);
        counter(
                "latchkey.server.leader.changes.seen",
                "Leader changes seen since this server started.",
                EngineWork::leaders);
        counter(
                "latchkey.server.proposals.committed",
                "Transactions committed and applied on this server.",
                EngineWork::applied);
        counter(
                "latchkey.server.proposals.failed",
                "Writes with an unknown outcome because of a leader change.",
                EngineWork::lost);
        counter(
                "latchkey.repaired.transactions",
                "Transactions missing from the journal at startup and recovered from other servers.",
                EngineWork::gotBack);
        histogram("latchkey_disk_wal_fsync_duration_seconds", "Latency of journal fsync calls.", EngineWork::syncs);
        histogram(
                "latchkey_server_commit_duration_seconds",
                "Latency from appending a proposal to the journal until it is committed and applied on this server.",
                EngineWork::commits);
        process();
    }

    private static int flag(boolean on) {
        return on ? 1 : 0;
    }

    private void gauge(String name, String help, ToDoubleFunction<EngineStatus> value) {
        Gauge.builder(name, engine, e -> value.applyAsDouble(e.status()))
                .description(help)
                .register(registry);
    }

    private void counter(String name, String help, ToDoubleFunction<EngineWork> value) {
        FunctionCounter.builder(
                        name, engine, e -> value.applyAsDouble(e.status().work()))
                .description(help)
                .register(registry);
    }

    /** The engine does the counting itself, as cheaply as possible. */
    private void histogram(String name, String help, Function<EngineWork, DurationCounts> durations) {
        Collector collector = () -> HistogramSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(dataPoint(durations.apply(engine.status().work())))
                .build();
        registry.getPrometheusRegistry().register(collector);
    }

    private static HistogramDataPointSnapshot dataPoint(DurationCounts durations) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        for (int i = 0; i < DurationCounts.BUCKETS; i++) {
            buckets.bucket(DurationCounts.boundSeconds(i), durations.count(i));
        }
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(buckets.build())
                .sum(durations.sumSeconds())
                .build();
    }

    private void process() {
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        heap("jvm.memory.used", "Heap in use.", MemoryUsage::getUsed);
        heap("jvm.memory.max", "Maximum heap size.", MemoryUsage::getMax);
    }

    private void heap(String name, String help, ToDoubleFunction<MemoryUsage> value) {
        Gauge.builder(
                        name,
                        ManagementFactory.getMemoryMXBean(),
                        memory -> value.applyAsDouble(memory.getHeapMemoryUsage()))
                .description(help)
                .baseUnit("bytes")
                .tag("area", "heap")
                .register(registry);
    }

    /** Returns all metrics in the Prometheus text format, like {@link MetricsReport}. */
    public String scrape() {
        return registry.scrape(MetricsReport.CONTENT_TYPE);
    }
}
