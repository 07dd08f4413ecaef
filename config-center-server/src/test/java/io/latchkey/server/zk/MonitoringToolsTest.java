package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Parses four-letter word output by the rules of common ZooKeeper monitoring tools. */
class MonitoringToolsTest {
    private static TestNode node;
    private static RawClient client;

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start();
        client = RawClient.opened(node.port());
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        node.close();
    }

    private static List<String> sendWord(String word) throws IOException {
        try (RawClient probe = new RawClient(node.port())) {
            probe.sendBytes(word.getBytes(StandardCharsets.US_ASCII));
            return probe.readText().lines().toList();
        }
    }

    /** Telegraf aborts at the first line that does not match. */
    @Test
    void telegraf_reads_every_line_of_mntr() throws IOException {
        assertThat(sendWord("mntr\n")).allSatisfy(line -> assertThat(line).containsPattern("^zk_\\w+\\s+[\\w.\\-]+"));
    }

    /** Datadog parses by position, so the order of the lines and the number types matter. */
    @Test
    void datadog_reads_stat_line_by_line() throws IOException {
        Deque<String> lines = new ArrayDeque<>(sendWord("stat"));
        assertThat(lines.remove()).containsPattern("Zookeeper version: 3\\.9\\.5-[^,]+,");
        assertThat(lines.remove()).isEqualTo("Clients:");
        while (!lines.remove().isBlank()) {
            // one line for each client
        }
        for (String latency : value("Latency min/avg/max", lines).split("/", -1)) {
            assertThat(Double.parseDouble(latency)).isNotNegative();
        }
        assertThat(Long.parseLong(value("Received", lines))).isPositive();
        assertThat(Long.parseLong(value("Sent", lines))).isPositive();
        assertThat(Integer.parseInt(value("Connections", lines))).isPositive();
        assertThat(Long.parseLong(value("Outstanding", lines))).isNotNegative();
        assertThat(Long.decode(value("Zxid", lines))).isPositive();
        assertThat(value("Mode", lines)).isEqualTo("standalone");
        assertThat(Long.parseLong(value("Node count", lines))).isPositive();
    }

    private static String value(String name, Deque<String> lines) {
        String[] parts = lines.remove().split(":", -1);
        assertThat(parts).hasSize(2);
        assertThat(parts[0]).isEqualTo(name);
        return parts[1].strip();
    }

    /** Datadog parses all but two values of mntr as numbers. */
    @Test
    void datadog_reads_mntr() throws IOException {
        for (String line : sendWord("mntr").subList(1, sendWord("mntr").size())) {
            String[] parts = line.split("\\s+", -1);
            assertThat(parts).as(line).hasSize(2);
            if (!parts[0].equals("zk_server_state")) {
                assertThat(Double.parseDouble(parts[1])).as(line).isFinite();
            }
        }
    }

    /** Metricbeat fails if the first line of srvr has no comma or no date. */
    @Test
    void metricbeat_reads_srvr_and_connections() throws IOException {
        List<String> srvr = sendWord("srvr");
        assertThat(srvr.get(0)).containsPattern(":\\s(.*),").containsPattern("built on (.*)");
        assertThat(srvr).anyMatch(line -> line.matches("Zxid: 0x[0-9a-f]+"));
        assertThat(srvr).anyMatch(line -> line.matches("Mode: \\w+"));

        Pattern connection = Pattern.compile("/(.*):(\\d+)\\[(\\d*)]\\(queued=(\\d*),recved=(\\d*),sent=(\\d*)\\)");
        assertThat(sendWord("stat")).anyMatch(line -> connection.matcher(line).find());
    }

    @Test
    void metricbeat_finds_its_fields_in_mntr() throws IOException {
        Set<String> integerFields = Set.of(
                "zk_min_latency",
                "zk_max_latency",
                "zk_packets_received",
                "zk_packets_sent",
                "zk_num_alive_connections",
                "zk_outstanding_requests",
                "zk_znode_count",
                "zk_watch_count",
                "zk_ephemerals_count",
                "zk_approximate_data_size",
                "zk_open_file_descriptor_count",
                "zk_max_file_descriptor_count");
        Pattern line = Pattern.compile("([^\\s]+)\\s+(.*$)");
        List<String> found = sendWord("mntr").stream()
                .map(line::matcher)
                .filter(Matcher::matches)
                .filter(match ->
                        integerFields.contains(match.group(1)) && match.group(2).matches("\\d+"))
                .map(match -> match.group(1))
                .toList();
        assertThat(found).containsExactlyInAnyOrderElementsOf(integerFields);
    }

    /** Two Prometheus exporters report the server as down unless every line has two tab-separated fields. */
    @Test
    void exporters_split_mntr_at_tabs() throws IOException {
        assertThat(sendWord("mntr"))
                .allSatisfy(line -> assertThat(line.split("\t", -1)).hasSize(2));
    }

    /**
     * A third exporter also splits at spaces and uses the second field. It derives health from ruok and the first line.
     */
    @Test
    void exporter_that_splits_at_spaces_parses_mntr_and_ruok() throws IOException {
        for (String line : sendWord("mntr")) {
            String[] words = line.replace('\t', ' ').split(" ", -1);
            assertThat(words[0]).matches("zk_[a-z0-9_]+");
            assertThat(words[1])
                    .as(line)
                    .matches(words[0].equals("zk_version") ? "\\d+\\.\\d+\\.\\d+.*" : "[\\w.\\-]+");
        }
        assertThat(sendWord("ruok")).containsExactly("imok");
    }
}
