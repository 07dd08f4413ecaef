package io.latchkey.cli.config.value;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.Patch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineDiffTest {
    private static List<String> numbered(String indent) {
        return IntStream.range(0, 5_000).mapToObj(i -> indent + i).toList();
    }

    private static int size(Patch<String> patch) {
        return patch.getDeltas().stream()
                .mapToInt(delta -> delta.getSource().size() + delta.getTarget().size())
                .sum();
    }

    @Test
    void short_texts_get_a_minimal_diff() throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            List<String> before = random.ints(random.nextInt(12), 0, 8)
                    .mapToObj(String::valueOf)
                    .toList();
            List<String> after = random.ints(random.nextInt(12), 2, 10)
                    .mapToObj(String::valueOf)
                    .toList();
            Patch<String> patch = new LineDiff(before, after).patch();
            assertThat(patch.applyTo(before)).isEqualTo(after);
            assertThat(size(patch)).isEqualTo(size(DiffUtils.diff(before, after)));
        }
    }

    @Test
    void rewritten_lines_need_no_comparisons_and_keep_the_lines_between_them() {
        List<String> after = new ArrayList<>(numbered("    "));
        after.set(2_000, "  2000");
        LineDiff diff = new LineDiff(numbered("  "), after);
        assertThat(size(diff.patch())).isEqualTo(2 * 4_999);
        assertThat(diff.comparisons()).isEqualTo(1);
    }

    @Test
    void reordered_lines_cost_a_bounded_number_of_comparisons() throws Exception {
        List<String> before = numbered("");
        List<String> after = new ArrayList<>(before);
        Collections.reverse(after.subList(10, 4_990));
        LineDiff diff = new LineDiff(before, after);
        Patch<String> patch = diff.patch();
        assertThat(patch.applyTo(before)).isEqualTo(after);
        assertThat(size(patch)).isEqualTo(2 * 4_980);
        assertThat(diff.comparisons()).isLessThanOrEqualTo(10_000L * LineDiff.COMPARISONS_PER_LINE + 1);
    }
}
