package io.latchkey.testing.faults.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The evidence and the violations that one check has collected. */
public final class CheckResult {
    /** A check that has verified fewer observations of any one type proves too little. */
    static final int EVIDENCE_MIN = 10;

    private final String name;
    private final Map<String, Integer> evidence = new LinkedHashMap<>();
    private final List<Violation> violations = new ArrayList<>();
    private boolean sufficient = true;

    public CheckResult(String name) {
        this.name = name;
    }

    /** Records how many observations were verified, of which there must be at least {@link #EVIDENCE_MIN}. */
    public void verified(String what, long count) {
        verified(what, count, EVIDENCE_MIN);
    }

    public void verified(String what, long count, int required) {
        evidence.put(what, Math.toIntExact(count));
        sufficient &= count >= required;
    }

    public void violation(long time, String message) {
        violations.add(new Violation(time, message));
    }

    public String name() {
        return name;
    }

    /** Returns the violations, earliest first. */
    public List<Violation> violations() {
        return violations.stream()
                .sorted(Comparator.comparingLong(Violation::time))
                .toList();
    }

    public Verdict verdict() {
        if (!violations.isEmpty()) {
            return Verdict.INVALID;
        }
        return sufficient && !evidence.isEmpty() ? Verdict.VALID : Verdict.UNKNOWN;
    }

    /** Returns what was verified, for example {@code 812 writes, 640 synced reads}. */
    public String evidence() {
        if (evidence.isEmpty()) {
            return "not checked";
        }
        return evidence.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
    }
}
