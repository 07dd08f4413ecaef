package io.latchkey.cli.config.value;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.DeltaType;
import com.github.difflib.patch.Patch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Compares lines in linear time. Myers' algorithm is quadratic in the number of differences, so, as in GNU diff, it sees
 * only the lines that both texts contain, and has a budget. Beyond that, the result is correct but not minimal.
 */
final class LineDiff {
    static final int COMPARISONS_PER_LINE = 500;

    private final List<String> before;
    private final List<String> after;
    private final List<Change> changes = new ArrayList<>();
    private long comparisons;
    /** The positions after the last pair of matching lines. */
    private int nextBefore;

    private int nextAfter;

    private static final class OverBudgetException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    LineDiff(List<String> before, List<String> after) {
        this.before = before;
        this.after = after;
    }

    long comparisons() {
        return comparisons;
    }

    /** Call it once. */
    Patch<String> patch() {
        int[] left = shared(before, after);
        int[] right = shared(after, before);
        int i = 0;
        int j = 0;
        for (Change change : differences(lines(before, left), lines(after, right))) {
            while (i < change.startOriginal) {
                match(left[i++], right[j++]);
            }
            i = change.endOriginal;
            j = change.endRevised;
        }
        while (i < left.length) {
            match(left[i++], right[j++]);
        }
        match(before.size(), after.size());
        return Patch.generate(before, after, changes);
    }

    /** Returns the positions of the lines that the other text also contains. */
    private static int[] shared(List<String> lines, List<String> other) {
        Set<String> others = new HashSet<>(other);
        return IntStream.range(0, lines.size())
                .filter(i -> others.contains(lines.get(i)))
                .toArray();
    }

    private static List<String> lines(List<String> all, int[] positions) {
        return Arrays.stream(positions).mapToObj(all::get).toList();
    }

    private List<Change> differences(List<String> left, List<String> right) {
        long budget = (long) COMPARISONS_PER_LINE * (before.size() + after.size());
        BiPredicate<String, String> equal = (one, other) -> {
            if (++comparisons > budget) {
                throw new OverBudgetException();
            }
            return one.equals(other);
        };
        try {
            return new MyersDiff<>(equal)
                    .computeDiff(left, right, null).stream()
                            .sorted(Comparator.comparingInt(change -> change.startOriginal))
                            .toList();
        } catch (OverBudgetException _) {
            int head = commonStart(left, right);
            int tail = commonStart(
                    left.subList(head, left.size()).reversed(),
                    right.subList(head, right.size()).reversed());
            return List.of(new Change(DeltaType.CHANGE, head, left.size() - tail, head, right.size() - tail));
        }
    }

    private static int commonStart(List<String> one, List<String> other) {
        return (int) IntStream.range(0, Math.min(one.size(), other.size()))
                .takeWhile(i -> one.get(i).equals(other.get(i)))
                .count();
    }

    /** Records that two lines match, and that those since the previous match have changed. */
    private void match(int inBefore, int inAfter) {
        if (inBefore > nextBefore || inAfter > nextAfter) {
            DeltaType type = inBefore == nextBefore
                    ? DeltaType.INSERT
                    : inAfter == nextAfter ? DeltaType.DELETE : DeltaType.CHANGE;
            changes.add(new Change(type, nextBefore, inBefore, nextAfter, inAfter));
        }
        nextBefore = inBefore + 1;
        nextAfter = inAfter + 1;
    }
}
