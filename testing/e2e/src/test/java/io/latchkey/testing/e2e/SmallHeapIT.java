package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Servers with little heap, and more data than it has room for. They refuse the data before their memory ends, and what
 * they have accepted, they start with again.
 */
@Tag("e2e")
class SmallHeapIT {
    private static final List<Integer> HEAPS_MIB = List.of(128, 160, 256, 384, 512, 1_024);

    private static final int SHORT_SEEDS = 3;
    /** Random numbers of neighbouring seeds begin alike. */
    private static final long MIXER = 0x9e37_79b9_7f4a_7c15L;

    @TempDir
    Path dir;

    int seeds() {
        return SHORT_SEEDS;
    }

    @Test
    void what_a_heap_has_accepted_it_starts_with_again() throws Exception {
        for (int seed = 1; seed <= seeds(); seed++) {
            seed(Files.createDirectory(dir.resolve("seed-" + seed)), seed, seeds() > SHORT_SEEDS);
        }
    }

    /** @param all heaps; otherwise those that are soon full */
    static void seed(Path of, int seed, boolean all) throws Exception {
        Random random = new Random(seed * MIXER);
        int size = random.nextInt(3) == 0 ? 3 : 1;
        int heap = HEAPS_MIB.get(random.nextInt(all ? HEAPS_MIB.size() : 2));
        try (Cluster cluster = new Cluster(of, size)) {
            run("seed " + seed + ", " + size + " with " + heap + " MiB", cluster, heap, random);
        }
    }

    private static void run(String what, Cluster cluster, int heap, Random random) throws Exception {
        cluster.startAllWithHeap(heap);
        HeapLoad load = new HeapLoad(cluster, random);
        for (int phase = 0; phase < 3; phase++) {
            load.run();
            assertWell(what + ", under " + load, cluster);
        }
        Map<String, String> before = load.acknowledged();
        load.close();
        cluster.kill(cluster.nodes());
        cluster.startAllWithHeap(heap);
        assertWell(what + ", after a start", cluster);
        for (int node = 1; node <= cluster.size(); node++) {
            assertThat(HeapLoad.read(cluster.server(node), before.keySet()))
                    .as(what + ", on node " + node)
                    .isEqualTo(before);
        }
        assertWell(what + ", after it was read", cluster);
    }

    private static void assertWell(String when, Cluster cluster) {
        cluster.nodes()
                .forEach(node -> assertThat(cluster.program(node).running())
                        .as(when + ": " + cluster.program(node).said())
                        .isTrue());
    }
}
