package io.latchkey.server.lock.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.lock.history.HistoryGap.Reason;
import io.latchkey.server.lock.history.Hold.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HoldLogTest {
    private static final long NIGHT_MS = 1_800_000_000_000L;
    private static final long VOLUME_BYTES = 256 << 20;
    private static final Checkpoint CHECKPOINT = new Checkpoint(7, 8, NIGHT_MS, List.of());

    @TempDir
    Path data;

    private long token;
    private boolean diskLow;

    private Path directory() {
        return data.resolve("lock-history");
    }

    private HoldLog open() {
        return HoldLog.open(directory(), VOLUME_BYTES, () -> diskLow, Runnable::run);
    }

    private Hold add(HoldLog log, String name, Outcome outcome) {
        long ms = NIGHT_MS + ++token;
        Hold hold = new Hold("/locks/" + name, token, 1, "pod-3", Hold.Mode.MUTEX, ms, ms, ms, outcome);
        log.add(hold);
        return hold;
    }

    private static HoldSearch.Page find(HoldLog log, String path, boolean lostOnly) {
        return log.search(new HoldQuery(path, 0, Long.MAX_VALUE, lostOnly, null, 100, lock -> true), Stream.empty())
                .run();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            return files.toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"one name", "numbers", "UUIDs", "words", "directories"})
    @Tag("long")
    void million_short_holds_evict_neither_a_short_job_nor_a_lost_lock(String names) throws IOException {
        Random random = new Random(1);
        Supplier<String> busy = () -> switch (names) {
            case "one name" -> "counter";
            case "numbers" -> "order-" + token;
            case "UUIDs" -> new UUID(random.nextLong(), random.nextLong()).toString();
            case "directories" -> new String(random.ints(8, 'g', 'z').toArray(), 0, 8) + "/cart";
            default -> "users/" + new String(random.ints(8, 'g', 'z').toArray(), 0, 8);
        };
        HoldLog log = open();
        Hold before = add(log, "nightly", Outcome.RELEASED);
        IntStream.range(0, 100_000).forEach(i -> add(log, busy.get(), Outcome.RELEASED));
        Hold during = add(log, "nightly", Outcome.RELEASED);
        Hold lost = add(log, busy.get(), Outcome.SESSION_EXPIRED);
        IntStream.range(0, 900_000).forEach(i -> add(log, busy.get(), Outcome.RELEASED));
        Hold last = add(log, busy.get(), Outcome.RELEASED);
        log.save(CHECKPOINT).join();

        HoldLog restarted = open();
        HoldSearch.Page job = find(restarted, "/locks/nightly", false);
        assertThat(job.holds()).containsExactly(during, before);
        assertThat(job.gaps()).extracting(HistoryGap::reason).containsExactly(Reason.THINNED);
        assertThat(find(restarted, null, true)).isEqualTo(new HoldSearch.Page(List.of(lost), null, List.of()));
        assertThat(find(restarted, last.path(), false).holds()).startsWith(last);
        assertThat(files().stream().mapToLong(file -> file.toFile().length()).sum())
                .isLessThan(VOLUME_BYTES / 32);
    }

    @Test
    void flood_of_losses_is_reported_as_an_eviction_and_spares_a_rare_loss() {
        HoldLog log = HoldLog.inMemory();
        Hold rare = add(log, "nightly", Outcome.FORCED);
        IntStream.range(0, 20_000).forEach(i -> add(log, "orders/" + i, Outcome.MAX_HOLD));
        HoldSearch.Page page = find(log, rare.path(), true);
        assertThat(page.holds()).containsExactly(rare);
        assertThat(page.gaps()).extracting(HistoryGap::reason).containsExactly(Reason.EVICTED);
    }

    @Test
    @Tag("e2e")
    void any_corrupt_byte_or_truncation_of_the_segments_is_a_gap_and_spares_other_blocks() throws IOException {
        HoldLog log = open();
        Hold first = add(log, "a", Outcome.RELEASED);
        log.save(CHECKPOINT).join();
        Hold second = add(log, "b", Outcome.RELEASED);
        log.save(CHECKPOINT).join();
        List<Path> segments =
                files().stream().filter(file -> !file.endsWith("checkpoint")).toList();
        byte[] intact = Files.readAllBytes(segments.get(0));
        for (int i = 0; i < intact.length; i++) {
            byte[] flipped = intact.clone();
            flipped[i] = (byte) ~flipped[i];
            for (Path segment : segments) {
                Files.write(segment, flipped);
            }
            HoldSearch.Page page = find(open(), null, false);
            assertThat(page.holds()).containsExactly(i < intact.length / 2 ? second : first);
            assertThat(page.gaps()).containsExactly(new HistoryGap(first.startMs(), second.endMs(), Reason.CORRUPT));
            for (Path segment : segments) {
                Files.write(segment, Arrays.copyOf(intact, i));
            }
            assertThat(find(open(), null, false).gaps()).isEqualTo(page.gaps());
        }
    }

    @Test
    void holds_survive_a_corrupt_checkpoint() throws IOException {
        HoldLog log = open();
        Hold hold = add(log, "a", Outcome.RELEASED);
        log.save(CHECKPOINT).join();
        assertThat(open().takeRecovered()).isEqualTo(CHECKPOINT);
        Files.writeString(directory().resolve("checkpoint"), "not a checkpoint");
        HoldLog restarted = open();
        assertThat(restarted.takeRecovered()).isEqualTo(Checkpoint.INITIAL);
        assertThat(find(restarted, null, false).holds()).containsExactly(hold);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void full_or_failing_disk_is_a_gap_and_recording_resumes(boolean full) throws IOException {
        diskLow = full;
        if (!full) {
            Files.createFile(directory());
        }
        HoldLog log = open();
        Hold dropped = add(log, "a", Outcome.RELEASED);
        log.save(CHECKPOINT).join();
        diskLow = false;
        Files.deleteIfExists(directory());
        Hold later = add(log, "a", Outcome.RELEASED);
        log.save(CHECKPOINT).join();
        HoldSearch.Page page = find(open(), null, false);
        assertThat(page.holds()).containsExactly(later);
        assertThat(page.gaps())
                .containsExactly(new HistoryGap(dropped.startMs(), dropped.endMs(), Reason.WRITE_FAILED));
    }

    @Test
    void stalled_disk_drops_short_holds_first_and_bounds_the_queue_and_the_gaps() {
        List<Runnable> stalled = new ArrayList<>();
        HoldLog log = HoldLog.open(directory(), VOLUME_BYTES, () -> false, stalled::add);
        IntStream.range(0, 100_000).forEach(i -> add(log, "counter", Outcome.RELEASED));
        Hold lost = add(log, "counter", Outcome.REMOVED);
        HoldSearch.Page page = find(log, null, true);
        assertThat(page.holds()).containsExactly(lost);
        assertThat(page.gaps()).hasSize(32).allMatch(gap -> gap.reason() == Reason.OVERLOADED);
        assertThat(stalled).hasSizeLessThan(200);
    }

    @Test
    void record_has_the_documented_layout() {
        Hold hold = new Hold("/a", 1, 2, "b", Hold.Mode.WRITER, 3, 4, 5, Outcome.FORCED);
        assertThat(HexFormat.of().formatHex(HistoryFormat.block(List.of(HistoryFormat.encode(hold)))))
                .matches("ff4c480100000031.{8}00022f610{15}10{15}2000162020{15}30{15}40{15}505");
    }
}
