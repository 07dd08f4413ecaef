package io.latchkey.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Waiting;
import io.latchkey.testing.faults.cluster.PlantedBug;
import io.latchkey.testing.faults.injection.Fault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the command as a process, against servers from the distribution. */
@Tag("e2e")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class FaultsIT {
    /** Kept after the test, because it contains the evidence of a failure. */
    private static final Path RESULTS = Path.of("target", "test-output").toAbsolutePath();

    /** New in each run of {@code bin/test --long}, and fixed in CI. The output of a run names its seed. */
    private static final long SEED = Long.getLong("test.seed", 1);

    private Path directory;
    private Process process;

    private void start(String... args) throws IOException {
        directory = Files.createTempDirectory(Files.createDirectories(RESULTS), "run");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dlatchkey.home=" + Repository.ROOT,
                "-cp",
                System.getProperty("java.class.path"),
                FaultsCommand.class.getName(),
                "--seed=" + SEED,
                "--output=" + directory,
                "--recovery-timeout=" + Waiting.BOUND.toSeconds()));
        if (Stream.of(args).noneMatch(arg -> arg.startsWith("--jvm-options"))) {
            command.add("--jvm-options=-XX:TieredStopAtLevel=1 -XX:CICompilerCount=1");
        }
        command.addAll(List.of(args));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output.txt").toFile())
                .start();
    }

    private String output() {
        try {
            return Files.readString(directory.resolve("output.txt"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String run(int exitCode, String... args) throws Exception {
        start(args);
        assertThat(process.waitFor()).as(this::output).isEqualTo(exitCode);
        return output();
    }

    @AfterEach
    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }

    @Test
    void a_cluster_survives_a_kill_a_pause_and_a_partition() throws Exception {
        assertThat(run(FaultsCommand.VALID, "--duration=1")).contains("Verdict: valid (seed " + SEED + ")");

        Path results = directory.resolve("3-servers-seed-" + SEED);
        Set<String> types = new HashSet<>();
        ObjectMapper json = new ObjectMapper();
        for (String line : Files.readAllLines(results.resolve("history.jsonl"))) {
            types.add(json.readTree(line).get("type").asText());
        }
        assertThat(types).containsOnly("Write", "Read", "LockHold", "WatchStep", "FaultSpan", "RoleChange");
        String timeline = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(results.resolve("timeline.svg").toFile())
                .getDocumentElement()
                .getTextContent();
        assertThat(timeline).contains("Seed " + SEED + ", 3 servers: valid", "kill", "pause", "partition", "server 3");
        assertThat(results.resolve("data")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    @Tag("long")
    void a_cluster_survives_overlapping_faults(int servers) throws Exception {
        run(FaultsCommand.VALID, "--servers=" + servers, "--seeds=2", "--duration=12");
    }

    /** The first partition normally reveals a bug. On a loaded machine, the clients can miss it, so the run repeats. */
    private String findPlantedBug(PlantedBug bug, Fault fault) throws Exception {
        return run(
                FaultsCommand.INVALID,
                "--plant=" + bug,
                "--faults=" + fault,
                "--duration=1",
                "--seeds=20",
                "--fail-fast");
    }

    @Test
    @Tag("long")
    void planted_early_acknowledgment_gives_an_invalid_verdict() throws Exception {
        // The former leader also exits when it must truncate committed writes, which may be noticed first.
        assertThat(findPlantedBug(PlantedBug.EARLY_ACK, Fault.ISOLATE_LEADER))
                .containsPattern("invalid +(durability|no crashes)")
                .contains("Repeat: bin/latchkey-faults --servers 3 --seed ");
    }

    @Test
    @Tag("long")
    void planted_stale_synced_read_gives_an_invalid_verdict() throws Exception {
        assertThat(findPlantedBug(PlantedBug.STALE_SYNC, Fault.ISOLATE_MINORITY))
                .containsPattern("invalid +linearizability")
                .contains("was committed before the read started");
    }

    @Test
    @Tag("long")
    void planted_early_expiry_gives_an_invalid_verdict() throws Exception {
        assertThat(findPlantedBug(PlantedBug.EARLY_EXPIRY, Fault.FLAP_MINORITY))
                .containsPattern("invalid +loss comes first")
                .contains("before the deadline of the lease");
    }

    @Test
    void cluster_that_fails_to_start_gives_an_unknown_verdict() throws Exception {
        assertThat(run(FaultsCommand.UNKNOWN, "--jvm-options=-Xmx1k"))
                .contains("the cluster did not start", "Verdict: unknown (seed " + SEED + ")");
    }

    /** SIGTERM runs the same cleanup as Ctrl-C, and unlike SIGINT it is not ignored in a background build. */
    @Test
    @Tag("long")
    void termination_leaves_no_process_behind() throws Exception {
        start("--faults=pause-leader", "--duration=600");
        Waiting.until("a server is paused", () -> output().contains("pause-leader") || !process.isAlive());
        List<ProcessHandle> children = process.descendants().toList();
        assertThat(children).as(this::output).hasSizeGreaterThanOrEqualTo(3);

        process.destroy();
        assertThat(process.waitFor()).isNotIn(FaultsCommand.VALID, FaultsCommand.INVALID);
        assertThat(children).noneMatch(ProcessHandle::isAlive);
        assertThat(output()).doesNotContain("Verdict");
    }
}
