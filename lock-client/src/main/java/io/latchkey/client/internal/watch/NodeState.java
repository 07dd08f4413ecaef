package io.latchkey.client.internal.watch;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import org.jspecify.annotations.Nullable;

/**
 * What was seen of a node.
 *
 * @param code {@link ResultCode#OK}, {@link ResultCode#NO_NODE}, or why nothing can be seen
 * @param node null unless {@link ResultCode#OK}
 */
public record NodeState(ResultCode code, ZkRequest.@Nullable NodeData node) {
    /** Whether there is no such node. */
    public boolean absent() {
        return code == ResultCode.NO_NODE;
    }
}
