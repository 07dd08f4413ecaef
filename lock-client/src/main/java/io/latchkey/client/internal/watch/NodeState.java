package io.latchkey.client.internal.watch;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of a node.
 *
 * @param code {@link ResultCode#OK}, {@link ResultCode#NO_NODE}, or the error that prevented the read
 * @param node null unless {@link ResultCode#OK}
 */
public record NodeState(ResultCode code, ZkRequest.@Nullable NodeData node) {
    /** Returns whether the node does not exist. */
    public boolean absent() {
        return code == ResultCode.NO_NODE;
    }
}
