package io.latchkey.server.config;

import java.util.List;
import java.util.stream.Collectors;

/** A change of the configuration that can't be made now. The message tells people why, and what to do. */
public final class ConfigWriteException extends RuntimeException {
    private static final long serialVersionUID = 1;
    /** So many keys are named in the message. */
    private static final int NAMED = 5;

    private final Why why;
    private final String detail;
    private final int presentVersion;
    private final transient List<Conflict> conflicts;
    private final transient List<ValidationIssue> findings;

    /** The reason why the change can't be made. */
    public enum Why {
        NO_NAMESPACE,
        NAMESPACE_EXISTS,
        NAMESPACE_NOT_EMPTY,
        NO_KEY,
        NO_SUCH_VERSION,
        VERSION_HAS_NO_VALUE,
        CONDITION_FAILED,
        PARENT_IS_EPHEMERAL,
        TOO_CONTENDED,
        NOT_ACCEPTED,
        /** More or longer values than one transaction takes. */
        TOO_LARGE,
        /** Others have changed keys since; {@link #conflicts} names them. */
        CHANGED_SINCE,
        /** What was asked for lies before the beginning of the history that is kept. */
        HISTORY_GONE,
        /** The namespace takes reviewed drafts only. */
        REVIEW_NEEDED,
        /** Values are not what their keys say. */
        MALFORMED
    }

    /**
     * A key that is not as it was expected.
     *
     * @param version that it has now, 0 if there is no such key
     */
    public record Conflict(String key, int version) {}

    public ConfigWriteException(Why why, String message) {
        this(why, message, 0);
    }

    ConfigWriteException(Why why, String message, int presentVersion) {
        this(why, message, presentVersion, List.of(), List.of());
    }

    private ConfigWriteException(
            Why why, String message, int presentVersion, List<Conflict> conflicts, List<ValidationIssue> findings) {
        super(message, null, false, false);
        this.why = why;
        this.detail = message;
        this.presentVersion = presentVersion;
        this.conflicts = List.copyOf(conflicts);
        this.findings = List.copyOf(findings);
    }

    /** @param what to do about it */
    public static ConfigWriteException changedSince(List<Conflict> conflicts, String what) {
        String names = conflicts.stream()
                .limit(NAMED)
                .map(conflict -> "'" + conflict.key() + "' ("
                        + (conflict.version() == 0 ? "does not exist" : "now version " + conflict.version()) + ")")
                .collect(Collectors.joining(", "));
        int more = conflicts.size() - NAMED;
        return new ConfigWriteException(
                Why.CHANGED_SINCE,
                "concurrent update of " + names + (more > 0 ? " and " + more + " more" : "") + "; nothing was changed. "
                        + what,
                0,
                conflicts,
                List.of());
    }

    /** @param findings at least one */
    static ConfigWriteException malformed(List<ValidationIssue> findings) {
        String sentences = findings.stream()
                .limit(NAMED)
                .map(finding -> finding.sentence() + "; ")
                .collect(Collectors.joining());
        int more = findings.size() - NAMED;
        return new ConfigWriteException(
                Why.MALFORMED,
                sentences + (more > 0 ? "and " + more + " more; " : "")
                        + "nothing was changed. Correct the value, or skip validation with --force (HTTP: Latchkey-Check: warn)",
                0,
                List.of(),
                findings);
    }

    public Why why() {
        return why;
    }

    /** The message. */
    public String detail() {
        return detail;
    }

    /** For {@link Why#CONDITION_FAILED}: the version of the key now, 0 if there is none. */
    public int presentVersion() {
        return presentVersion;
    }

    /** For {@link Why#CHANGED_SINCE}. */
    public List<Conflict> conflicts() {
        return conflicts;
    }

    /** For {@link Why#MALFORMED}. */
    public List<ValidationIssue> findings() {
        return findings;
    }
}
