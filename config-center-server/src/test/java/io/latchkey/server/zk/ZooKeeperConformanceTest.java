package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.testing.NewSeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each conformance case against Apache ZooKeeper and Latchkey. The results must be equal, or the difference must
 * be documented.
 */
class ZooKeeperConformanceTest {
    @TempDir
    private static Path dir;

    private static ConformanceServers servers;
    private static String differences;

    @BeforeAll
    static void start() throws Exception {
        servers = new ConformanceServers(dir);
        String manual = Files.readString(Path.of("../docs/inside/wire-protocol.md"));
        int start = manual.indexOf("## Differences from ZooKeeper");
        differences = manual.substring(start, manual.indexOf("\n## ", start));
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    static Stream<Observation> observations() {
        return Stream.of(
                        FourLetterWordObservations.ALL,
                        SessionObservations.ALL,
                        NodeObservations.ALL,
                        WatchObservations.ALL,
                        MultiObservations.ALL,
                        AccessObservations.ALL,
                        FrameObservations.ALL)
                .flatMap(List::stream);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("observations")
    @Tag("access-42")
    @Tag("access-43")
    @Tag("access-44")
    @Tag("access-45")
    void behavior_matches_zookeeper_or_the_difference_is_documented(Observation observation) throws IOException {
        String theirs = observation.scenario().play(servers.stockPort());
        String ours = observation.scenario().play(servers.ourPort());
        servers.sweep();
        assertThat(theirs.substring(Math.max(0, theirs.lastIndexOf("\n  step "))))
                .as("%s%s", observation.name(), theirs)
                .contains(observation.expected());
        if (observation.ours() == null) {
            assertThat(ours).as(observation.name()).isEqualTo(theirs);
        } else {
            assertThat(ours).as(observation.name()).contains(observation.ours()).isNotEqualTo(theirs);
            assertThat(differences).contains("| " + observation.reason());
        }
    }

    @Test
    void observation_names_are_unique() {
        assertThat(observations().map(Observation::name))
                .doesNotHaveDuplicates()
                .hasSizeGreaterThanOrEqualTo(225);
    }

    @Test
    void random_requests_get_the_same_results_as_on_zookeeper() throws IOException {
        RandomRequests.compare(servers, 1);
        servers.sweep();
    }

    @NewSeeds(10)
    void random_requests_match_zookeeper_for_new_seeds(long seed) throws IOException {
        try {
            RandomRequests.compare(servers, seed);
        } finally {
            servers.sweep();
        }
    }

    @Test
    void quota_usage_matches_zookeeper() throws IOException {
        QuotaRequests.compare(servers);
        servers.sweep();
    }

    private static Set<String> names(String text, String end) {
        return text.lines()
                .filter(line -> line.contains(end))
                .map(line -> line.substring(0, line.indexOf(end)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void conf_lists_every_setting_that_zookeeper_lists() throws IOException {
        assertThat(names(FourLetterWordObservations.sendWord(servers.ourPort(), "conf"), "="))
                .containsAll(names(FourLetterWordObservations.sendWord(servers.stockPort(), "conf"), "="));
    }

    /** In the table's names, {@code *} is a wildcard. */
    @Test
    void every_zookeeper_mntr_metric_is_reported_or_documented_as_omitted() throws IOException {
        String manual = Files.readString(Path.of("../docs/run/monitoring.md"));
        String table = manual.substring(manual.indexOf("| Omitted metrics |"));
        List<Pattern> omitted = new ArrayList<>();
        for (String row : table.lines().takeWhile(line -> line.startsWith("|")).toList()) {
            Matcher name = Pattern.compile("`([a-z0-9_*]+)`").matcher(row.substring(0, row.indexOf('|', 1)));
            while (name.find()) {
                omitted.add(Pattern.compile(name.group(1).replace("*", ".*")));
            }
        }
        Set<String> missing = names(FourLetterWordObservations.sendWord(servers.stockPort(), "mntr"), "\t");
        assertThat(missing).hasSizeGreaterThan(200);
        missing.removeAll(names(FourLetterWordObservations.sendWord(servers.ourPort(), "mntr"), "\t"));
        missing.removeIf(name -> omitted.stream().anyMatch(p -> {
            String bare = name.substring("zk_".length());
            String base = bare.replaceFirst("^(avg|min|max|cnt|sum|p50|p95|p99|p999)_", "");
            return p.matcher(bare).matches() || p.matcher(base).matches();
        }));
        assertThat(missing).isEmpty();
    }
}
