package io.latchkey.client.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedMapTest {
    private record CountedKey(int number, AtomicInteger lookups) {
        @Override
        public int hashCode() {
            lookups.incrementAndGet();
            return ("key" + number).hashCode();
        }
    }

    @Test
    void a_change_leaves_most_keys_untouched() {
        AtomicInteger lookups = new AtomicInteger();
        SharedMap<CountedKey, Integer> before = SharedMap.<CountedKey, Integer>empty()
                .with(IntStream.range(0, 10_000)
                        .boxed()
                        .collect(Collectors.toMap(number -> new CountedKey(number, lookups), _ -> 0)));
        CountedKey changed = new CountedKey(7, lookups);
        lookups.set(0);

        assertThat(before.with(Map.of(changed, 1)).differences(before)).containsExactly(changed);
        assertThat(lookups).hasValueLessThan(500);
    }

    @Test
    void earlier_versions_keep_their_entries() {
        Random random = new Random(1);
        List<SharedMap<Integer, Integer>> versions = new ArrayList<>(List.of(SharedMap.empty()));
        List<Map<Integer, Integer>> models = new ArrayList<>(List.of(Map.of()));
        for (int step = 0; step < 300; step++) {
            int key = random.nextInt(100);
            Integer value = random.nextInt(3) == 0 ? null : random.nextInt(2);
            versions.add(versions.getLast().with(Collections.singletonMap(key, value)));
            models.add(new HashMap<>(models.getLast()));
            models.getLast().compute(key, (_, _) -> value);
        }
        for (int i = 0; i < versions.size(); i++) {
            Map<Integer, Integer> model = models.get(i);
            assertThat(new HashMap<>(versions.get(i))).isEqualTo(model).hasSameSizeAs(versions.get(i));
            assertThat(versions.get(i).differences(versions.getLast()))
                    .isEqualTo(IntStream.range(0, 100)
                            .boxed()
                            .filter(key -> !Objects.equals(
                                    model.get(key), models.getLast().get(key)))
                            .collect(Collectors.toSet()));
        }
    }
}
