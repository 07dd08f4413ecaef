package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Writes more data than small heaps can hold. The servers reject writes before they run out of memory, and restart with
 * all data that they accepted.
 *
 * <p>{@code -Dheap.seeds=1-5,17} runs other seeds.
 */
@Tag("long")
class SmallHeapIT {
    private static final List<Integer> HEAPS_MIB = List.of(128, 160, 256, 384, 512, 1_024);

    private static final int SEEDS = 12;
    /** Consecutive seeds would otherwise produce similar first random numbers. */
    private static final long MIXER = 0x9e37_79b9_7f4a_7c15L;

    static LongStream selectedSeeds() {
        return Seeds.of("heap.seeds", SEEDS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("selectedSeeds")
    void server_restarts_with_all_accepted_data_in_the_same_heap(long seed, @TempDir Path dir) {
        Random random = new Random(seed * MIXER);
        int size = random.nextInt(3) == 0 ? 3 : 1;
        int heap = HEAPS_MIB.get(random.nextInt(HEAPS_MIB.size()));
        try (Cluster cluster = new Cluster(dir, size)) {
            Seeds.run("heap.seeds", seed, () -> run(size + " with " + heap + " MiB", cluster, heap, random));
        }
    }

    private static void run(String description, Cluster cluster, int heap, Random random) throws Exception {
        cluster.startAllWithHeap(heap);
        HeapLoad load = new HeapLoad(cluster, random);
        for (int phase = 0; phase < 3; phase++) {
            load.run();
            assertRunning(description + ", under " + load, cluster);
        }
        Map<String, String> before = load.acknowledged();
        load.close();
        cluster.kill(cluster.serverIds());
        cluster.startAllWithHeap(heap);
        assertRunning(description + ", after a start", cluster);
        for (int server = 1; server <= cluster.size(); server++) {
            assertThat(HeapLoad.read(cluster.server(server), before.keySet()))
                    .as(description + ", on server " + server)
                    .isEqualTo(before);
        }
        assertRunning(description + ", after it was read", cluster);
    }

    private static void assertRunning(String when, Cluster cluster) {
        cluster.serverIds()
                .forEach(server -> assertThat(cluster.program(server).running())
                        .as(when + ": " + cluster.program(server).output())
                        .isTrue());
    }
}
