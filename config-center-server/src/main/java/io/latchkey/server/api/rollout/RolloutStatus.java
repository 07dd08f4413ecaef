package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.config.Finding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A rollout with its history, values and instances.
 *
 * @param reach null once it has ended
 * @param changesOmitted whether the values are too large for the response to a write
 * @param unobservable the instances that can neither reject a value nor report a crash
 * @param anonymous the number of unnamed subscribers
 * @param mayStillHaveValue the instances that have not confirmed its end
 */
@Message(schema = "RolloutStatus")
public record RolloutStatus(
        @JsonField(inline = true) RolloutSummary summary,
        @Nullable Reach reach,
        List<RolloutEvent> events,
        List<Change> changes,
        @JsonField(omitEmpty = true) boolean changesOmitted,
        List<Instance> instances,
        @JsonField(inline = true) Counts counts,
        List<Application> applications,
        List<ApplicationCoverage> coverage,
        List<Unread> unread,
        List<String> unobservable,
        int anonymous,
        List<String> mayStillHaveValue,
        @JsonField(omitEmpty = true) List<Finding> warnings) {
    public record Change(String key, int base, EncodedValue before, EncodedValue after) {}

    /** @param overridden whether another source of configuration takes precedence over the key */
    public record Instance(
            String instance,
            String identity,
            String application,
            boolean selected,
            boolean observable,
            String state,
            @Nullable String key,
            @Nullable String reason,
            @JsonField(omitEmpty = true) boolean overridden) {}

    /** Numbers of connected instances. */
    public record Counts(int total, int selected, int applied) {}

    public record Application(
            String application, @JsonField(inline = true) Counts counts, boolean excluded, boolean observable) {}

    /** A value that this many selected instances have not read. */
    public record Unread(String key, String reason, int instances) {}
}
