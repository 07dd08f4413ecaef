package io.latchkey.server.config.write;

import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.zab.tree.Request;
import java.util.List;
import java.util.stream.Stream;

/**
 * The requests of a change, to be submitted as one transaction; empty if there is nothing to do. They also check
 * every precondition of the plan, so the change is applied exactly as planned or not at all.
 *
 * @param mark the release metadata for the leader. A plan cannot declare itself reviewed
 */
public record WritePlan(List<Request> requests, ReleaseMetadata mark) {
    public WritePlan(List<Request> requests) {
        this(requests, ReleaseMetadata.NONE);
    }

    /** Returns this plan with additional requests. */
    public WritePlan withRequests(List<Request> more) {
        return new WritePlan(Stream.concat(requests.stream(), more.stream()).toList(), mark);
    }
}
