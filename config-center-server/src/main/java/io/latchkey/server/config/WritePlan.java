package io.latchkey.server.config;

import io.latchkey.zab.tree.Request;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a change, to be submitted as one transaction; empty if there is nothing to do. They also check
 * every precondition of the plan, so the change is applied exactly as planned or not at all.
 *
 * @param mark the release metadata for the leader, or null
 * @param indirectValues new values stored outside their keys, such as drafts
 */
public record WritePlan(List<Request> requests, @Nullable ReleaseMetadata mark, Map<ConfigKey, byte[]> indirectValues) {
    public WritePlan(List<Request> requests) {
        this(requests, null);
    }

    WritePlan(List<Request> requests, @Nullable ReleaseMetadata mark) {
        this(requests, mark, Map.of());
    }

    /** Returns this plan with additional requests. */
    public WritePlan withRequests(List<Request> more) {
        return new WritePlan(Stream.concat(requests.stream(), more.stream()).toList(), mark, indirectValues);
    }
}
