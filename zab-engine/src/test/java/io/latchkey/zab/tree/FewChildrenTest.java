package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Children.FewChildren;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FewChildrenTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void children_match_a_hash_map_across_the_size_threshold(long seed) {
        Random random = new Random(seed);
        Map<String, ZNode> expected = new HashMap<>();
        Children children = Children.NONE;
        for (int step = 0; step < 2_000; step++) {
            String name = "n" + random.nextInt(2 * FewChildren.SIZE_MAX);
            ZNode node = DataTree.empty().root;
            ZNode child = node.withData(new byte[] {(byte) step}, step, step, step);
            boolean grows = step / 200 % 2 == 0;
            if (random.nextInt(10) < (grows ? 7 : 3)) {
                children = children.putting(name, child);
                expected.put(name, child);
            } else if (expected.containsKey(name) && random.nextBoolean()) {
                children = children.replacing(new PathPart("/" + name).between(1, name.length() + 1), child);
                expected.put(name, child);
            } else {
                children = children.removing(name);
                expected.remove(name);
            }
            assertThat(children.names()).containsExactlyInAnyOrderElementsOf(expected.keySet());
            assertThat(children.size()).isEqualTo(expected.size());
            assertThat(children.get(name)).isSameAs(expected.get(name));
        }
    }
}
