package io.latchkey.zab.sim;

import java.io.PrintStream;
import java.util.List;

/** Reports which rare states and coverage cells a long run has reached and missed. */
final class CoverageReport {
    private final Coverage coverage;
    private final RareStates states;

    CoverageReport(Coverage coverage, RareStates states) {
        this.coverage = coverage;
        this.states = states;
    }

    void print(PrintStream out) {
        out.println("| times | rare state | |");
        out.println("| --- | --- | --- |");
        for (RareState state : RareState.values()) {
            out.printf("| %d | `%s` | %s |%n", states.times(state), state, state.description());
        }
        List<CoverageCell> legal = legal();
        List<CoverageCell> seen =
                legal.stream().filter(cell -> coverage.times(cell) > 0).toList();
        for (CoverageCell cell : CoverageCell.all()) {
            out.printf("%10d  %s%s%n", coverage.times(cell), cell, remark(cell));
        }
        out.printf(
                "%d of %d legal cells of message x phase x epoch seen (%.1f %%)%n",
                seen.size(), legal.size(), 100.0 * seen.size() / legal.size());
    }

    private static List<CoverageCell> legal() {
        return CoverageCell.all().stream()
                .filter(cell -> CoverageRules.unreachableReason(cell) == null)
                .toList();
    }

    private static String remark(CoverageCell cell) {
        String reason = CoverageRules.unreachableReason(cell);
        return reason == null ? "" : ": unreachable, because " + reason;
    }
}
