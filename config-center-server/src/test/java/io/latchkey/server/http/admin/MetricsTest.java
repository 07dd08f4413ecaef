package io.latchkey.server.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Tools;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestClient;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.ScriptedEngine;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.server.monitoring.MetricsReport;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The metrics endpoint, parsed as strictly as Prometheus does. */
class MetricsTest {
    private static final Pattern SAMPLE = Pattern.compile(
            "([a-zA-Z_:][a-zA-Z0-9_:]*)(\\{[a-z]+=\"(?:[^\"\\\\\\n]|\\\\[\\\\\"n])*\"\\})? (-?[0-9.E+-]+|NaN|\\+Inf)");

    private static final Pattern NAME = Pattern.compile("\\b(latchkey|jvm|process)_[a-z_]+\\b");

    /** Matches the help text, name and type of a Latchkey metric. */
    private static final Pattern OWN = Pattern.compile("# HELP latchkey_\\w+ (.*)\n# TYPE (latchkey_\\w+) (\\w+)");

    private HttpTestClient server;
    private int clientPort;

    @BeforeEach
    void start() {
        HttpTestServer whole = new HttpTestServer(Map.of(Settings.CLIENT_MAX_PER_ADDRESS, "1"));
        server = whole;
        clientPort = whole.clientPort();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Validates the format and returns the samples by name and labels. */
    private static Map<String, Double> samples(String text) {
        Map<String, Double> samples = new HashMap<>();
        Set<String> types = new HashSet<>();
        String metric = "";
        assertThat(text).endsWith("\n");
        for (String line : text.split("\n")) {
            if (line.startsWith("# TYPE ")) {
                String[] words = line.split(" ");
                assertThat(words[3]).isIn("gauge", "counter", "histogram");
                assertThat(words[3].equals("counter")).isEqualTo(words[2].endsWith("_total"));
                metric = words[2];
                assertThat(types.add(metric)).as(line).isTrue();
            } else if (!line.startsWith("# HELP ")) {
                Matcher sample = SAMPLE.matcher(line);
                assertThat(sample.matches()).as(line).isTrue();
                assertThat(sample.group(1)).startsWith(metric);
                String key = sample.group(1) + (sample.group(2) == null ? "" : sample.group(2));
                assertThat(samples.put(key, Double.valueOf(sample.group(3))))
                        .as("%s twice", key)
                        .isNull();
            }
        }
        return samples;
    }

    private Map<String, Double> metrics() {
        HttpResponse<String> response = server.get("/metrics");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
        return samples(response.body());
    }

    /** Polls, because the lock monitor updates only a few times per second. */
    private Map<String, Double> await(String sample, double value) throws TimeoutException {
        AtomicReference<Map<String, Double>> metrics = new AtomicReference<>(Map.of());
        Waiting.until(
                sample + " " + value,
                () -> metrics.updateAndGet(before -> metrics()).getOrDefault(sample, -1.0) == value);
        return metrics.get();
    }

    @Test
    void long_names_limit_a_scrape_to_the_largest_namespaces() {
        for (int i = 0; i < 60; i++) {
            server.namespace(i + "n".repeat(3_500));
        }
        server.publish("orders", "large", "v".repeat(100_000));

        String text = server.get("/metrics").body();

        assertThat(text.length()).isLessThan(1_000_000);
        assertThat(text).contains("latchkey_namespace_memory_ratio{config_namespace=\"orders\"");
    }

    private void enter(String lock) {
        server.submit(new Request.Create(lock + "/lock-", null, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
    }

    @Test
    void lock_metrics_count_holders_waiters_and_grants() throws Exception {
        String lock = "/locks/quote\"and\\slash";
        server.submit(new Request.Create(lock, null, Acl.OPEN, CreateMode.PERSISTENT));
        for (int i = 0; i < 3; i++) {
            enter(lock);
        }
        try (Socket first = new Socket("127.0.0.1", clientPort);
                Socket second = new Socket("127.0.0.1", clientPort)) {
            assertThat(second.getInputStream().read())
                    .as("the connection is rejected")
                    .isEqualTo(-1);
            assertThat(first.isConnected()).isTrue();
        }
        Map<String, Double> held = await("latchkey_locks_waiting", 2);
        assertThat(held)
                .containsEntry("latchkey_serving", 1.0)
                .containsEntry("latchkey_client_rejections_total", 1.0)
                .containsEntry("latchkey_data_quarantined", 0.0)
                .containsEntry("latchkey_locks_held", 1.0)
                .containsEntry("latchkey_locks_in_use", 1.0)
                .containsEntry("latchkey_lock_top_waiting{lock=\"/locks/quote\\\"and\\\\slash\"}", 2.0)
                .containsEntry("latchkey_lock_grants_total{after=\"nothing\"}", 1.0);
        server.submit(new Request.Delete(lock + "/lock-0000000000", -1));
        Map<String, Double> afterHandoff = await("latchkey_locks_waiting", 1);
        assertThat(afterHandoff)
                .containsEntry("latchkey_lock_grants_total{after=\"wait\"}", 1.0)
                .containsEntry("latchkey_lock_holds_ended_total{how=\"session_expired\"}", 0.0)
                .containsEntry("latchkey_lock_wait_seconds_count", 2.0)
                .containsEntry("latchkey_lock_wait_seconds_bucket{le=\"+Inf\"}", 2.0)
                .containsEntry("latchkey_lock_hold_seconds_bucket{le=\"3600.0\"}", 1.0);
        assertThat(afterHandoff.get("latchkey_lock_wait_seconds_bucket{le=\"0.001\"}"))
                .isBetween(1.0, 2.0);
    }

    @Test
    void max_hold_expiry_is_counted_separately_from_releases() throws Exception {
        String ended = "latchkey_lock_holds_ended_total{how=\"%s\"}";
        AcquireOptions limited = AcquireOptions.waitForever().withMaxHold(Duration.ofMillis(50));
        try (LockClient client = LockClient.connect("127.0.0.1:" + clientPort)) {
            LockLease lease = client.lock("limited").tryAcquire(limited).orElseThrow();
            Map<String, Double> metrics = await(ended.formatted("max_hold"), 1);
            assertThat(metrics).containsEntry(ended.formatted("released"), 0.0);
            assertThat(lease.isValid()).isFalse();
            client.lock("limited").acquire().close();
            await(ended.formatted("released"), 1);
        }
    }

    @Test
    void disk_metrics_are_reported_without_duplicate_samples() {
        server.close();
        ScriptedEngine engine = new ScriptedEngine();
        engine.setDisk(new DiskStatus(5_000, true));
        server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine);
        assertThat(metrics())
                .containsEntry("latchkey_disk_free_bytes", 5_000.0)
                .containsEntry("latchkey_read_only", 1.0);
    }

    @Test
    void stalled_disk_is_reported_in_metrics_readyz_and_cluster_status() {
        server.close();
        ScriptedEngine engine = new ScriptedEngine();
        engine.setDisk(new DiskStatus(5_000, 0.5, false, 17_000, true));
        server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine);
        assertThat(metrics())
                .containsEntry("latchkey_disk_usage_ratio", 0.5)
                .containsEntry("latchkey_disk_write_seconds", 17.0)
                .containsEntry("latchkey_disk_hangs", 1.0);
        for (String path : List.of("/readyz?verbose", "/api/v1/cluster")) {
            assertThat(server.get(path).body())
                    .contains("\"diskHangs\":true")
                    .contains("disk stalled: a journal write has been in progress for 17 s");
        }
    }

    @Test
    void engine_metrics_use_etcd_style_names() {
        server.submit(new Request.Create("/a", null, Acl.OPEN, CreateMode.PERSISTENT));
        Map<String, Double> metrics = metrics();
        assertThat(metrics)
                .containsEntry("latchkey_server_has_leader", 1.0)
                .containsEntry("latchkey_server_leader_changes_seen_total", 1.0)
                .containsEntry("latchkey_server_proposals_failed_total", 0.0);
        for (String histogram :
                List.of("latchkey_disk_wal_fsync_duration_seconds", "latchkey_server_commit_duration_seconds")) {
            assertThat(metrics.get(histogram + "_count")).isPositive();
            assertThat(metrics).containsEntry(histogram + "_bucket{le=\"+Inf\"}", metrics.get(histogram + "_count"));
            assertThat(metrics).containsKey(histogram + "_bucket{le=\"0.001\"}");
        }
    }

    /** An alert on a missing metric never fires. */
    @Test
    void every_metric_in_the_dashboard_and_alert_rules_exists() throws Exception {
        server.close();
        ScriptedEngine engine = new ScriptedEngine();
        engine.setDisk(new DiskStatus(5_000, true));
        server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine);
        String text = server.get("/metrics").body();
        Set<String> available = new HashSet<>(Set.of(
                "latchkey_http_certificate_expiry_seconds", "latchkey_certificate_expiry_seconds")); // only with TLS
        samples(text).keySet().forEach(sample -> available.add(sample.replaceFirst("\\{.*", "")));
        Path dir = Path.of("../distribution/monitoring");
        for (String file : List.of("alerts.yaml", "grafana-dashboard.json")) {
            Set<String> named = NAME.matcher(Files.readString(dir.resolve(file)))
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.toSet());
            assertThat(named).as(file).hasSizeGreaterThan(8);
            // the metric of the ten busiest locks has no sample without locks
            assertThat(named)
                    .as(file)
                    .allMatch(name -> available.contains(name) || text.contains("# TYPE " + name + " "));
        }
        String listed = Files.readString(dir.resolve("metrics.txt"));
        assertThat(OWN.matcher(text).results().map(own -> own.group(2) + " " + own.group(3) + " " + own.group(1)))
                .as("lines of metrics.txt")
                .hasSizeGreaterThan(40)
                .allMatch(listed::contains);
    }

    @Test
    @Tag("e2e")
    void promtool_accepts_the_metrics_and_the_alert_rule_tests_pass() throws Exception {
        String tool = Tools.require("promtool").toString();
        String text = server.get("/metrics").body();
        promtool(tool + " check metrics", text);
        promtool(tool + " check rules ../distribution/monitoring/alerts.yaml", "");
        promtool(tool + " test rules src/test/monitoring/alerts-test.yaml", "");
        promtool(tool + " test rules src/test/monitoring/alerts-days-test.yaml", "");
    }

    private static void promtool(String command, String input) throws Exception {
        Process tool =
                new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
        try (OutputStream in = tool.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tool.waitFor()).as(output).isZero();
    }

    /** Micrometer warns if a filter is registered after a meter. */
    @Test
    void first_scrape_logs_no_micrometer_warning() {
        try (LogCapture log = new LogCapture(PrometheusMeterRegistry.class)) {
            server.get("/metrics");
            assertThat(log.messages()).isEmpty();
        }
    }

    @Test
    void help_text_is_escaped_in_the_prometheus_format() throws Exception {
        assertThat(new MetricsReport()
                        .gauge("a", "two\nlines \\ and \"quotes\"", 1)
                        .text())
                .isEqualTo("# HELP a two\\nlines \\\\ and \"quotes\"\n# TYPE a gauge\na 1.0\n");
    }
}
