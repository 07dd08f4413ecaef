package io.latchkey.server.monitoring;

import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.zab.tree.DataTree;

/**
 * All that one server knows of its ensemble beside what its engine does.
 *
 * @param membership who belongs to it
 * @param status how the others are
 * @param sessions where clients are connected that are not connected here
 * @param editors who has a key open, at any server
 */
public record ClusterView(
        ClusterMembers membership, ClusterStatus status, RemotePresenceTable sessions, EditPresenceTracker editors) {
    /** What the members of this tree have room for, see {@link ClusterCapacity}. */
    public long dataBytesMax(DataTree tree) {
        return status.room().bytesMax(membership.of(tree));
    }
}
