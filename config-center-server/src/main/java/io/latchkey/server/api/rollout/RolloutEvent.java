package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One transition of a rollout. This form is also stored, so its fields must keep their names.
 *
 * @param step the step after the transition, or 0 before the first
 * @param summary a description without values or text from instances, so that it is safe in logs and notifications
 * @param cause why the rollout was rolled back or paused automatically; on a resume, the cause that the user accepted
 * @param instances the first names of the instances concerned
 * @param count how many of {@code total} connected instances were selected, or have applied the values
 * @param key the key concerned, or empty
 * @param reason the instance's reason or the user's comment, which may quote a value; or empty
 * @param reportedBy the identity of the instance whose report or crash caused the transition, or empty
 * @param awaiting whether this pause ends automatically when the missing evidence arrives, or this schedule is due
 *     and waits for another rollout
 */
public record RolloutEvent(
        Transition type,
        long timeMs,
        int step,
        String author,
        String summary,
        @Nullable Cause cause,
        List<String> instances,
        int count,
        int total,
        @JsonField(omitEmpty = true) String key,
        @JsonField(omitEmpty = true) String reason,
        @JsonField(omitEmpty = true) String reportedBy,
        @JsonField(omitEmpty = true) boolean awaiting) {
    private static final String REQUESTED = "requested by ";
    private static final int NAMES_MAX = 10;
    private static final int REASON_CHARACTERS_MAX = 500;

    /** The kind of transition. The external names are stored. */
    public enum Transition {
        SCHEDULED(RolloutState.SCHEDULED),
        STARTED(RolloutState.RUNNING),
        STEP(RolloutState.RUNNING),
        HOLDING(RolloutState.RUNNING),
        HOLD_RESTARTED(RolloutState.RUNNING),
        PAUSED(RolloutState.PAUSED),
        RESUMED(RolloutState.RUNNING),
        REPEATED(RolloutState.RUNNING),
        COMPLETED(RolloutState.COMPLETED),
        ROLLED_BACK(RolloutState.ROLLED_BACK),
        ABORTED(RolloutState.ABORTED),
        SUPERSEDED(RolloutState.SUPERSEDED),
        CANCELLED(RolloutState.CANCELLED);

        /** The state after the transition. */
        public final RolloutState state;

        Transition(RolloutState state) {
            this.state = state;
        }

        @Override
        public String toString() {
            return EnumNames.of(this);
        }
    }

    /** The external names are stored. */
    public enum Cause {
        REJECTED,
        UNHEALTHY,
        CRASHED,
        NO_EVIDENCE,
        /** The plan has a manual gate. */
        GATE,
        /** The server rejected the rollout's next transaction, or a backup was restored. */
        FAILED;

        public boolean isHarm() {
            return this == REJECTED || this == UNHEALTHY || this == CRASHED;
        }

        @Override
        public String toString() {
            return EnumNames.of(this);
        }
    }

    public RolloutEvent {
        instances = instances.stream().limit(NAMES_MAX).toList();
        reason = reason.length() <= REASON_CHARACTERS_MAX ? reason : reason.substring(0, REASON_CHARACTERS_MAX) + "...";
    }

    /** Creates an event that the server caused. */
    public static RolloutEvent of(Transition type, long timeMs, int step, String summary) {
        return new RolloutEvent(type, timeMs, step, "server", summary, null, List.of(), 0, 0, "", "", "", false);
    }

    /** Creates an event that a user requested. */
    public static RolloutEvent requested(Transition type, long timeMs, int step, String author) {
        return of(type, timeMs, step, REQUESTED + author).withAuthor(author);
    }

    public RolloutEvent withAuthor(String name) {
        return new RolloutEvent(
                type, timeMs, step, name, summary, cause, instances, count, total, key, reason, reportedBy, awaiting);
    }

    public RolloutEvent withSummary(String text) {
        return new RolloutEvent(
                type, timeMs, step, author, text, cause, instances, count, total, key, reason, reportedBy, awaiting);
    }

    public RolloutEvent withCause(@Nullable Cause cause) {
        return new RolloutEvent(
                type, timeMs, step, author, summary, cause, instances, count, total, key, reason, reportedBy, awaiting);
    }

    public RolloutEvent withInstances(List<String> names, int connected) {
        return new RolloutEvent(
                type,
                timeMs,
                step,
                author,
                summary,
                cause,
                names,
                names.size(),
                connected,
                key,
                reason,
                reportedBy,
                awaiting);
    }

    public RolloutEvent withReason(String ofKey, String text) {
        return new RolloutEvent(
                type, timeMs, step, author, summary, cause, instances, count, total, ofKey, text, reportedBy, awaiting);
    }

    public RolloutEvent withReporter(String identity) {
        return new RolloutEvent(
                type, timeMs, step, author, summary, cause, instances, count, total, key, reason, identity, awaiting);
    }

    public RolloutEvent asAwaiting() {
        return new RolloutEvent(
                type, timeMs, step, author, summary, cause, instances, count, total, key, reason, reportedBy, true);
    }

    /** Returns whether a user requested it. The stored summary is the only record of that. */
    public boolean isRequested() {
        return summary.equals(REQUESTED + author);
    }

    /** Describes the transition, such as {@code rolled back: web-1 crashed}. */
    public String describe() {
        String verb = verb();
        return (summary + " ").startsWith(verb + " ") ? summary : verb + ": " + summary;
    }

    /** Adds the reporter's identity to {@link #describe()}, because instances choose their own names. */
    public String describeWithReporter() {
        return reportedBy.isEmpty() ? describe() : describe() + " (identity " + reportedBy + ")";
    }

    /** Returns the action in the audit log. The results are stored. */
    public String auditAction() {
        return switch (type) {
            case SCHEDULED -> "schedule";
            case STARTED -> "start";
            case STEP, HOLDING, HOLD_RESTARTED -> "change";
            case PAUSED -> "pause";
            case RESUMED, REPEATED -> "resume";
            case COMPLETED -> isRequested() ? "promote" : "complete";
            case ROLLED_BACK -> "roll back";
            case ABORTED -> "abort";
            case SUPERSEDED -> "supersede";
            case CANCELLED -> "cancel";
        };
    }

    public String verb() {
        return type.toString().replace('-', ' ');
    }
}
