package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PathPartTest {
    private static final String PATH = "/config/配置/a/ab/é😀";

    @Test
    void path_part_hashes_like_its_name_and_equals_only_that_name() {
        PathPart part = new PathPart(PATH);
        int from = 1;
        for (String name : PATH.substring(1).split("/", -1)) {
            part.between(from, from + name.length());
            assertThat(part).hasToString(name).hasSameHashCodeAs(name);
            assertThat(part.equals(name)).isTrue();
            for (String other : List.of("", "config", "配置", "a", "ab", "é😀")) {
                assertThat(part.equals(other)).isEqualTo(name.equals(other));
            }
            from += name.length() + 1;
        }
    }
}
