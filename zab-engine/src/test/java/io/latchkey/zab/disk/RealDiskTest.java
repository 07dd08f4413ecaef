package io.latchkey.zab.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * Repeatedly cuts the power of, or kills, a loaded server on a real file system. Every acknowledged write must be
 * present after the next start, without manual repair. Run by {@code bin/test --disk}.
 */
@Tag("disk")
public class RealDiskTest {
    private static final int CUTS = 45;
    private static final int CUTS_WITHOUT_SYNC_MAX = 10;
    private static final int KILLS = 30;
    private static final long DISK_BYTES = 512 << 20;

    /** The maximum number of writes that a server acknowledges before it crashes. */
    private static final int WRITES_MAX = 12_000;

    /** Every n-th crash happens before the server serves. */
    private static final int EARLY_CRASH_INTERVAL = 5;

    private static final int RECOVERY_MS_MAX = 400;
    private static final int FIRST_STARTS = 15;
    private static final int FIRST_START_MS_MAX = 800;

    @TempDir
    private Path dir;

    private final Random random = new Random(22);

    /** Returns the server's main class. */
    protected Class<? extends LoadedServer> server() {
        return LoadedServer.class;
    }

    @Test
    void power_loss_loses_no_acknowledged_write() throws Exception {
        CrashStatistics statistics = new CrashStatistics("cut", CUTS);
        try (LoopDisk disk = createDisk()) {
            for (int cut = 1; cut <= CUTS; cut++) {
                try (ServerRun run = new ServerRun(server(), data(disk))) {
                    awaitCrashPoint(run, cut);
                    long[] acknowledged = {-1};
                    disk.cutPower(() -> acknowledged[0] = run.acknowledged());
                    int exit = run.await();
                    assertThat(exit).as("exit code of a server without a disk").isNotZero();
                    statistics.add(run, acknowledged[0]);
                }
                disk.unmount();
                disk.mount();
            }
            checkFinalRecovery(statistics, data(disk));
        }
        statistics.print();
    }

    /** In this case ZooKeeper rejects its own data: it finds a log without the snapshot, which it never fsynced. */
    @Test
    void power_loss_during_the_first_start_needs_no_manual_repair() throws Exception {
        try (LoopDisk disk = createDisk()) {
            for (int cut = 1; cut <= FIRST_STARTS; cut++) {
                Path data = disk.path().resolve("data-" + cut);
                try (ServerRun first = new ServerRun(server(), data)) {
                    first.awaitStart();
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(FIRST_START_MS_MAX)));
                    long[] acknowledged = {-1};
                    disk.cutPower(() -> acknowledged[0] = first.acknowledged());
                    first.await();
                    disk.unmount();
                    disk.mount();
                    try (ServerRun second = new ServerRun(server(), data)) {
                        assertThat(second.recovered())
                                .as("after power loss %d: %s", cut, second.log())
                                .isGreaterThanOrEqualTo(acknowledged[0]);
                        second.kill();
                        second.await();
                    }
                    System.out.printf(
                            "cut %d of %d at a first start: acknowledged up to %d%n",
                            cut, FIRST_STARTS, acknowledged[0]);
                }
            }
        }
        System.out.printf("RESULT %d cuts at a first start, and each second start needed no help%n", FIRST_STARTS);
    }

    /** Negative control: otherwise the power loss tests would prove nothing. */
    @Test
    void power_loss_without_fsync_loses_acknowledged_writes() throws Exception {
        CrashStatistics statistics = new CrashStatistics("cut without syncs", CUTS_WITHOUT_SYNC_MAX);
        boolean lost = false;
        try (LoopDisk disk = createDisk()) {
            for (int cut = 1; cut <= CUTS_WITHOUT_SYNC_MAX && !lost; cut++) {
                try (ServerRun run = new ServerRun(server(), data(disk), LoadedServer.NO_SYNC)) {
                    if (run.serves()) {
                        run.awaitAcknowledged(run.recovered() + 1 + random.nextInt(WRITES_MAX));
                        long[] acknowledged = {-1};
                        disk.cutPower(() -> acknowledged[0] = run.acknowledged());
                        run.await();
                        lost = statistics.isLoss(run);
                        if (!lost) {
                            statistics.add(run, acknowledged[0]);
                        }
                    } else {
                        System.out.println("the server cannot start: " + run.stopReason());
                        lost = true;
                    }
                }
                disk.unmount();
                disk.mount();
            }
        }
        assertThat(lost).isTrue();
    }

    @Test
    void kill_loses_no_acknowledged_write() throws Exception {
        CrashStatistics statistics = new CrashStatistics("kill", KILLS);
        for (int kill = 1; kill <= KILLS; kill++) {
            try (ServerRun run = new ServerRun(server(), dir)) {
                awaitCrashPoint(run, kill);
                run.kill();
                run.await();
                statistics.add(run, run.acknowledged());
            }
        }
        checkFinalRecovery(statistics, dir);
        statistics.print();
    }

    /** Waits for a random point during startup, or for a random number of acknowledged writes. */
    private void awaitCrashPoint(ServerRun run, int round) throws InterruptedException {
        run.awaitStart();
        if (round > 1 && round % EARLY_CRASH_INTERVAL == 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(RECOVERY_MS_MAX)));
        } else {
            run.awaitAcknowledged(run.recovered() + 1 + random.nextInt(WRITES_MAX));
        }
        assertThat(run.stopReason())
                .as("the server must not stop before it is killed: %s", run.log())
                .isNull();
    }

    private void checkFinalRecovery(CrashStatistics statistics, Path data) throws Exception {
        try (ServerRun last = new ServerRun(server(), data)) {
            last.recovered();
            last.kill();
            last.await();
            statistics.check(last);
        }
    }

    private static Path data(LoopDisk disk) {
        return disk.path().resolve("data");
    }

    private LoopDisk createDisk() throws InterruptedException {
        try {
            return LoopDisk.create(dir, DISK_BYTES);
        } catch (IOException e) {
            System.out.println("SKIPPED: cannot create a disk that simulates power loss: " + e.getMessage());
            throw new TestAbortedException(e.getMessage(), e);
        }
    }
}
