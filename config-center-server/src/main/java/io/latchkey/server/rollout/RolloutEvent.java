package io.latchkey.server.rollout;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One transition of a rollout.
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
        String key,
        String reason,
        String reportedBy,
        boolean awaiting) {
    private static final int NAMES_MAX = 10;
    private static final int REASON_CHARACTERS_MAX = 500;

    /** The kind of transition. The external names are stored. */
    enum Transition {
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
        final RolloutState state;

        Transition(RolloutState state) {
            this.state = state;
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

        boolean isHarm() {
            return this == REJECTED || this == UNHEALTHY || this == CRASHED;
        }
    }

    public RolloutEvent {
        instances = instances.stream().limit(NAMES_MAX).toList();
        reason = reason.length() <= REASON_CHARACTERS_MAX ? reason : reason.substring(0, REASON_CHARACTERS_MAX) + "...";
    }

    /** Creates an event that the server caused. */
    static RolloutEvent of(Transition type, long timeMs, int step, String summary) {
        return new RolloutEvent(type, timeMs, step, "server", summary, null, List.of(), 0, 0, "", "", "", false);
    }

    RolloutEvent as(Transition other) {
        return new RolloutEvent(
                other,
                timeMs,
                step,
                author,
                summary,
                cause,
                instances,
                count,
                total,
                key,
                reason,
                reportedBy,
                awaiting);
    }

    RolloutEvent withAuthor(String name) {
        return new RolloutEvent(
                type, timeMs, step, name, summary, cause, instances, count, total, key, reason, reportedBy, awaiting);
    }

    RolloutEvent withCause(@Nullable Cause cause) {
        return new RolloutEvent(
                type, timeMs, step, author, summary, cause, instances, count, total, key, reason, reportedBy, awaiting);
    }

    RolloutEvent withInstances(List<String> names, int connected) {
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

    RolloutEvent withReporter(String identity) {
        return new RolloutEvent(
                type, timeMs, step, author, summary, cause, instances, count, total, key, reason, identity, awaiting);
    }

    RolloutEvent asAwaiting() {
        return new RolloutEvent(
                type, timeMs, step, author, summary, cause, instances, count, total, key, reason, reportedBy, true);
    }

    /** Returns whether it results from a {@link UserAction}. */
    boolean isRequested() {
        return summary.equals(UserAction.summary(author));
    }

    /** Describes the transition, such as {@code rolled back: web-1 crashed}. */
    String describe() {
        String verb = verb();
        return (summary + " ").startsWith(verb + " ") ? summary : verb + ": " + summary;
    }

    /** Adds the reporter's identity to {@link #describe()}, because instances choose their own names. */
    String describeWithReporter() {
        return reportedBy.isEmpty() ? describe() : describe() + " (identity " + reportedBy + ")";
    }

    /** Returns the action in the audit log. The results are stored. */
    String auditAction() {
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

    String verb() {
        return EnumNames.of(type).replace('-', ' ');
    }

    /** Returns the form used both for storage and in responses. */
    public JsonObject json() {
        JsonObject json = new JsonObject()
                .put("type", EnumNames.of(type))
                .put("timeMs", timeMs)
                .put("step", step)
                .put("author", author)
                .put("summary", summary)
                .put("instances", new JsonArray(instances))
                .put("count", count)
                .put("total", total);
        if (cause != null) {
            json.put("cause", EnumNames.of(cause));
        }
        if (!reportedBy.isEmpty()) {
            json.put("reportedBy", reportedBy);
        }
        if (awaiting) {
            json.put("awaiting", true);
        }
        if (!key.isEmpty()) {
            json.put("key", key);
        }
        return reason.isEmpty() ? json : json.put("reason", reason);
    }

    static RolloutEvent parse(JsonObject json) {
        String cause = json.getString("cause");
        return new RolloutEvent(
                EnumNames.parse(Transition.class, json.getString("type")),
                json.getLong("timeMs"),
                json.getInteger("step"),
                json.getString("author"),
                json.getString("summary"),
                cause == null ? null : EnumNames.parse(Cause.class, cause),
                RolloutStore.strings(json, "instances"),
                json.getInteger("count"),
                json.getInteger("total"),
                json.getString("key", ""),
                json.getString("reason", ""),
                json.getString("reportedBy", ""),
                json.getBoolean("awaiting", false));
    }
}
