package io.latchkey.server.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
    private static final long MIB = 1 << 20;

    private final FakeHeap heap = new FakeHeap();
    private final HeapTrimmer trimmer = new HeapTrimmer(heap);

    @Test
    void heap_is_collected_only_when_it_is_out_of_proportion_to_the_data() {
        trimmer.trim(200 * MIB);
        assertThat(heap.collections).isZero();

        trimmer.trim(100 * MIB);
        assertThat(heap.collections).isOne();
    }

    @Test
    void heap_grows_under_sustained_load_and_is_collected_after_it() {
        for (int i = 0; i < 4; i++) {
            assertThat(heap.favorsThroughput).isFalse();
            heap.collectionsForLoad++;
            trimmer.trim(200 * MIB);
        }
        heap.committed = 900 * MIB;
        for (int i = 0; i < 100; i++) {
            heap.collectionsForLoad += i % 3 == 0 ? 1 : 0;
            trimmer.trim(200 * MIB);
        }
        assertThat(heap.favorsThroughput).isTrue();
        assertThat(heap.collections).isZero();

        for (int i = 0; i < 4; i++) {
            trimmer.trim(200 * MIB);
        }
        assertThat(heap.favorsThroughput).isFalse();
        assertThat(heap.collections).isOne();
    }

    @Test
    void heap_at_its_configured_minimum_is_not_collected() {
        heap.minimum = heap.committed;

        trimmer.trim(100 * MIB);

        assertThat(heap.collections).isZero();
    }

    @Test
    void heap_that_does_not_shrink_is_collected_once_a_minute() {
        long elapsedMs = 0;
        while (elapsedMs < 600_000) {
            elapsedMs += trimmer.trim(100 * MIB);
        }

        assertThat(heap.collections).isEqualTo(10);
    }

    @Test
    void heap_that_has_grown_since_a_futile_collection_is_collected_again() {
        trimmer.trim(100 * MIB);
        heap.committed += 2 * MIB;

        trimmer.trim(100 * MIB);

        assertThat(heap.collections).isEqualTo(2);
    }

    @Test
    void heap_is_compacted_as_soon_as_deletions_leave_it_far_too_large() {
        trimmer.trim(100 * MIB);
        assertThat(heap.compactions).isZero();

        trimmer.trim(MIB);
        assertThat(heap.compactions).isOne();
    }

    @Test
    void slow_collection_postpones_the_next_check() {
        heap.cycleMs = 3_000;

        assertThat(trimmer.trim(100 * MIB)).isEqualTo(60_000);
    }

    @Test
    void jvm_that_would_pause_for_a_full_collection_is_never_trimmed() {
        assertThat(new ProcessHeap().minimumBytes()).isEqualTo(Long.MAX_VALUE);
    }

    private static final class FakeHeap implements HeapTrimmer.Heap {
        long committed = 500 * MIB;
        long minimum;
        long cycleMs;
        int collections;
        int collectionsForLoad;
        int compactions;
        boolean favorsThroughput;

        @Override
        public void favorThroughput(boolean favor) {
            favorsThroughput = favor;
        }

        @Override
        public long collections() {
            return (long) collections + collectionsForLoad;
        }

        @Override
        public long committedBytes() {
            return committed;
        }

        @Override
        public long minimumBytes() {
            return minimum;
        }

        @Override
        public long collect() {
            collections++;
            return cycleMs;
        }

        @Override
        public long compact() {
            compactions++;
            return 0;
        }
    }
}
