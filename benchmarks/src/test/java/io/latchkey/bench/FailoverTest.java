package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the benchmarks that kill servers against three Apache ZooKeeper servers. */
@Tag("long")
class FailoverTest {
    @TempDir
    Path dir;

    @Test
    void all_servers_serve_again_after_the_leader_is_killed_and_frozen() throws Exception {
        // The servers do not run long enough to benefit from C2.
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
            // The followers must first time out.
            assertThat(frozen)
                    .singleElement()
                    .satisfies(outage -> assertThat(outage.millis()).isGreaterThanOrEqualTo(500));
            ensemble.awaitServing(); // fails if one of them never does
            assertThat(ensemble.processes()).hasSize(3).allMatch(ServerProcess::isAlive);

            List<Long> pids = pids(ensemble);
            assertThat(PushCommand.afterKills(ensemble, 2).slices()).hasSize(2);
            assertThat(pids(ensemble))
                    .as("the subscriber moves to the other follower, so both are killed and only the leader remains")
                    .filteredOn(pids::contains)
                    .hasSize(1);

            ensemble.awaitServing();
            ServerProcess leader = ensemble.awaitLeader();
            try (SessionsCommand.HolderProcess holder =
                    SessionsCommand.HolderProcess.start(launcher, leader, ensemble, 0, 40)) {
                holder.awaitReady();
                holder.open();
                holder.awaitOpen();
                leader.kill();
                leader.awaitExit();
                holder.countAlive();
                assertThat(holder.awaitAlive())
                        .as("sessions that moved to another server")
                        .isEqualTo(40);
            }
        }
    }

    private static List<Long> pids(BenchEnsemble ensemble) {
        return ensemble.processes().stream().map(ServerProcess::pid).toList();
    }
}
