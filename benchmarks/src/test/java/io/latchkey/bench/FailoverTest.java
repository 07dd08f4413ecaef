package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against three real Apache ZooKeepers: what is measured can be measured of both kinds. */
class FailoverTest {
    @TempDir
    Path dir;

    @Test
    void a_leader_is_killed_and_frozen_and_all_serve_afterwards() throws IOException, InterruptedException {
        // none of them runs long enough for Java's optimizing compiler to pay
        Path options = Files.writeString(dir.resolve("options"), "-XX:TieredStopAtLevel=1");
        ServerProcessLauncher launcher = new ServerProcessLauncher(
                Path.of(System.getProperty("java.home")),
                System.getProperty("java.class.path"),
                dir.resolve("no.jar"),
                options,
                "etcd",
                dir);
        try (BenchEnsemble ensemble = launcher.start("zookeeper", "A", 3, BenchEnsemble.Timing.LATCHKEY_DEFAULT)) {
            FailoverCommand.Failover failover = new FailoverCommand.Failover(ensemble);
            List<FailoverCommand.Failover.Outage> killed = failover.run(FailoverCommand.Failover.Fault.KILLED, 1);
            List<FailoverCommand.Failover.Outage> frozen = failover.run(FailoverCommand.Failover.Fault.FROZEN, 1);
            assertThat(killed)
                    .singleElement()
                    .satisfies(outage -> assertThat(outage.millis()).isGreaterThanOrEqualTo(1));
            // its silence must be noticed first
            assertThat(frozen)
                    .singleElement()
                    .satisfies(outage -> assertThat(outage.millis()).isGreaterThanOrEqualTo(500));
            ensemble.awaitServing(); // fails if one of them never does
            assertThat(ensemble.processes()).hasSize(3).allMatch(ServerProcess::isAlive);
        }
    }
}
