package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.BenchNode;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clocks that people set, and that steps of the network's time set, move nothing that a lock depends on. */
class WallClockTest {
    private static final long HOUR_MS = 3_600_000;
    /** Of a session that ends by itself. */
    private static final Duration SHORT = Duration.ofSeconds(4);
    /** Much less than the clock is set by, and much more than any machine needs. */
    private static final long MINUTES_MS = 1_200_000;

    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    /** Who reads the clock, and what for. */
    private static final Map<String, String> READERS = Map.of(
            "io.latchkey.zab.runtime.engine.EngineEnvironment.of", "the leader's, for the times in znodes' Stats",
            "io.latchkey.server.common.WallClock.nowMs",
                    "told beside those times, so that ages can be reckoned; and ends tokens and certificates",
            "io.latchkey.server.zk.ConnectionStats.opened", "since when a connection is open, as cons tells it");

    private final AtomicLong setBy = new AtomicLong();
    private ClientTestBed bench;

    @BeforeEach
    void start() {
        bench = new ClientTestBed(new BenchNode(() -> System.currentTimeMillis() + setBy.get()), false);
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    @Test
    @Tag("trap-22")
    void nobody_ends_or_is_put_out_early_or_late() throws Exception {
        for (long step : new long[] {HOUR_MS, -HOUR_MS}) {
            LockLease holder = bench.behindProxy().lock("door").acquire();
            CompletableFuture<LockLease> waiting =
                    bench.direct().lock("door").acquireAsync(FOREVER).toCompletableFuture();
            CompletableFuture<LockLease> inTime = bench.direct()
                    .lock("door")
                    .acquireAsync(AcquireOptions.within(Duration.ofSeconds(2)))
                    .toCompletableFuture();
            CompletableFuture<Long> gaveUp = new CompletableFuture<>();
            long begun = System.nanoTime();
            var unused = inTime.whenComplete((lease, failure) -> gaveUp.complete(millisSince(begun)));
            LockLease limited = bench.direct()
                    .lock("gate")
                    .tryAcquire(FOREVER.withMaxHold(Duration.ofSeconds(1)))
                    .orElseThrow();
            CompletableFuture<Long> limitedLost = new CompletableFuture<>();
            limited.onLost(reason -> limitedLost.complete(millisSince(begun)), Runnable::run);
            until("three in the queue", () -> bench.queued("door") == 3);

            step(step, () -> limitedLost.isDone() && gaveUp.isDone());
            assertThat(holder.isValid()).isTrue();
            get(holder.verify());
            assertThat(waiting).isNotDone();
            assertThat(bench.queued("door")).isEqualTo(2);
            assertThat(get(limitedLost)).isBetween(1_000L, MINUTES_MS);
            assertThat(get(gaveUp)).isBetween(2_000L, MINUTES_MS);
            get(holder.releaseAsync());
            get(get(waiting).releaseAsync());
        }
    }

    @Test
    @Tag("trap-22")
    void who_is_dead_is_succeeded_in_time() throws Exception {
        for (long step : new long[] {HOUR_MS, -HOUR_MS}) {
            LockLease dead = bench.behindProxy(SHORT).lock("door").acquire();
            CompletableFuture<Boolean> validAtHandOver = new CompletableFuture<>();
            CompletableFuture<LockLease> next =
                    bench.direct().lock("door").acquireAsync(FOREVER).toCompletableFuture();
            var unused = next.thenAccept(granted -> validAtHandOver.complete(dead.isValid()));
            until("two in the queue", () -> bench.queued("door") == 2);
            bench.proxy.blackhole();
            long begun = System.nanoTime();
            step(step, next::isDone);
            assertThat(millisSince(begun)).isLessThan(MINUTES_MS);
            assertThat(get(validAtHandOver)).as("too early").isFalse();
            bench.proxy.heal();
            get(get(next).releaseAsync());
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /** Sets the clock, and lets transactions with that time come, until something has happened. */
    private void step(long step, BooleanSupplier happened) throws Exception {
        setBy.addAndGet(step);
        DLock busy = bench.direct().lock("busy");
        do {
            busy.acquire().close();
            LockSupport.parkNanos(50_000_000);
        } while (!happened.getAsBoolean());
    }

    @Test
    @Tag("trap-22")
    void nobody_reads_the_clock_of_the_wall_but_to_show_it() {
        Set<String> found = new TreeSet<>();
        ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(false); // their names are enough
            JavaClasses classes = new ClassFileImporter()
                    .withImportOption(at -> !at.contains("test-classes") && !at.contains("-tests.jar"))
                    .importPackages("io.latchkey.zab", "io.latchkey.server", "io.latchkey.client");
            for (JavaClass each : classes) {
                each.getAccessesFromSelf().stream()
                        .filter(WallClockTest::isWallClock)
                        .forEach(access -> found.add(
                                each.getName() + "." + access.getOrigin().getName()));
            }
        });
        assertThat(found).isEqualTo(new TreeSet<>(READERS.keySet()));
    }

    private static boolean isWallClock(JavaAccess<?> access) {
        String owner = access.getTargetOwner().getName();
        String name = access.getTarget().getName();
        return switch (owner) {
            case "java.lang.System" -> name.equals("currentTimeMillis");
            case "java.util.Date", "java.util.GregorianCalendar" ->
                access.getDescription().contains(".<init>()");
            case "java.util.Calendar" -> name.equals("getInstance");
            case "java.time.Clock" -> name.startsWith("system") || name.startsWith("tick");
            default -> owner.startsWith("java.time.") && name.equals("now");
        };
    }
}
