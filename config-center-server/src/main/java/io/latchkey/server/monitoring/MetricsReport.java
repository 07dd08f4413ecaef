package io.latchkey.server.monitoring;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The metric values of one scrape. They are collected on an event loop, where they depend on the caller's permissions,
 * and rendered on a worker thread.
 */
public final class MetricsReport {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final List<Supplier<MetricSnapshot>> metrics = new ArrayList<>();

    /** The samples of one labeled metric. */
    public static final class Series {
        private final Map<Map<String, String>, Double> values = new LinkedHashMap<>();

        public Series add(Map<String, String> labels, long value) {
            return add(labels, (double) value);
        }

        public Series add(Map<String, String> labels, double value) {
            values.put(labels, value);
            return this;
        }
    }

    public MetricsReport gauge(String name, String help, long value) {
        gauges(name, help).add(Map.of(), value);
        return this;
    }

    public MetricsReport gauge(String name, String help, boolean value) {
        return gauge(name, help, value ? 1 : 0);
    }

    /** Adds a counter, whose name must end in {@code _total}. */
    public MetricsReport counter(String name, String help, long value) {
        counters(name, help).add(Map.of(), value);
        return this;
    }

    public Series gauges(String name, String help) {
        Series series = new Series();
        metrics.add(() -> {
            GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
            series.values.forEach((labels, value) -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                    .labels(labels(labels))
                    .value(value)
                    .build()));
            return gauge.build();
        });
        return series;
    }

    public Series counters(String name, String help) {
        Series series = new Series();
        metrics.add(() -> {
            CounterSnapshot.Builder counter =
                    CounterSnapshot.builder().name(name).help(help);
            series.values.forEach((labels, value) -> counter.dataPoint(CounterDataPointSnapshot.builder()
                    .labels(labels(labels))
                    .value(value)
                    .build()));
            return counter.build();
        });
        return series;
    }

    /**
     * Adds a histogram.
     *
     * @param bounds the inclusive upper bound of each bucket; the last is infinite
     * @param counts the number of values in each bucket, not cumulative
     */
    public MetricsReport histogram(String name, String help, List<Double> bounds, List<Long> counts, double sum) {
        metrics.add(() -> HistogramSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, counts))
                        .sum(sum)
                        .build())
                .build());
        return this;
    }

    private static Labels labels(Map<String, String> labels) {
        Labels.Builder builder = Labels.builder();
        labels.forEach(builder::label);
        return builder.build();
    }

    /** The library omits a metric without samples, but tools discover the available metrics from these lines. */
    private static void declare(ByteArrayOutputStream out, MetricSnapshot snapshot) {
        boolean counter = snapshot instanceof CounterSnapshot;
        String name = snapshot.getMetadata().getName() + (counter ? "_total" : "");
        String lines = "# HELP " + name + " " + snapshot.getMetadata().getHelp() + "\n# TYPE " + name
                + (counter ? " counter\n" : " gauge\n");
        out.writeBytes(lines.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the metrics in the Prometheus text format. */
    public String text() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
        // One at a time, because the library rejects a set that has both a gauge x and a counter x_total.
        for (Supplier<MetricSnapshot> metric : metrics) {
            MetricSnapshot snapshot = metric.get();
            if (snapshot.getDataPoints().isEmpty()) {
                declare(out, snapshot);
            } else {
                writer.write(out, MetricSnapshots.of(snapshot));
            }
        }
        return out.toString(StandardCharsets.UTF_8);
    }
}
