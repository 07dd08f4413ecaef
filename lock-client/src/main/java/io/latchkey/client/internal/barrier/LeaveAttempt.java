package io.latchkey.client.internal.barrier;

import io.latchkey.client.LeaseLostException;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.NodeWatches;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One member's attempt to leave, using Curator's algorithm. The first member by name stays until all others have
 * left. The others delete their nodes immediately and wait for the first. Each thus watches only one node, and the
 * last deletes {@code ready} together with its own node. Members newer than the initial {@code ready} belong to the
 * next round and are ignored.
 */
final class LeaveAttempt extends BarrierAttempt<Boolean> {
    private static final String READY = EnterAttempt.READY;
    /** The zxid of a node that is deleted or not a member. Compares as newer than all others. */
    private static final long NO_MEMBER = Long.MAX_VALUE;

    private final ServerSession session;
    /** The creation zxids of the members' nodes. Names are never reused, so each is read only once. */
    private final Map<String, Long> czxids = new HashMap<>();

    private long ready;
    private boolean begun;

    LeaveAttempt(NodeWatches watches, RecipePath recipePath, String ownNodeName, ServerSession session, long ready) {
        super(watches, "double barrier " + recipePath.name(), recipePath, List.of(ownNodeName, READY), false);
        this.session = session;
        this.home = session;
        this.ready = ready;
    }

    /** Fails the attempt because the membership was lost. */
    void failLost() {
        fail(wasLost());
    }

    private LeaseLostException wasLost() {
        return new LeaseLostException(what + ": this member is no longer inside the barrier");
    }

    @Override
    protected Step<Boolean> next(ObservedState seen) {
        boolean there = seen.czxid(own) != 0 && session.alive();
        if (!begun && !there) {
            throw wasLost();
        } else if (!begun) {
            begun = true;
            ready = Math.max(ready, seen.czxid(READY));
        }
        seen.children().forEach((name, stat) -> czxids.put(name, czxidOf(stat)));
        List<String> others = new ArrayList<>(seen.names());
        others.removeAll(List.of(own, READY));
        int before = there ? -1 - Collections.binarySearch(others, own) : others.size();
        String other = findOlder(others.subList(0, before));
        boolean first = there && other == null;
        if (first) { // Wait for the last member, and repeat.
            Collections.reverse(others);
            other = findOlder(others.subList(0, others.size() - before));
        }
        if (other == null) {
            return leaveLast(seen, there, others);
        } else if (!czxids.containsKey(other)) {
            return new ReadChildren<>(List.of(other));
        } else if (there && (!first || seen.timedOut())) {
            return new Write<>(ZkRequest.deleteNode(path(own), -1));
        } else if (seen.timedOut()) {
            return new Done<>(false);
        } else if (first && seen.version(own) == 0) {
            return new Write<>(ZkRequest.writeNode(
                    path(own), owner(), -1)); // Mark the node so that it is not counted as arriving.
        }
        return new AwaitChange<>(other, czxids.get(other));
    }

    private static long czxidOf(@Nullable NodeStat child) {
        return child == null || child.ephemeralOwner() == 0 ? NO_MEMBER : child.czxid();
    }

    /**
     * Returns the first member that entered, or may have entered, before {@code ready}, or null if there is none.
     */
    private @Nullable String findOlder(List<String> names) {
        return names.stream()
                .filter(name -> czxids.getOrDefault(name, 0L) < ready)
                .findFirst()
                .orElse(null);
    }

    /**
     * Leaves as the last member, deleting {@code ready} unless other members entered through it. It may also be
     * left behind if two members leave concurrently and each assumes that the other is last.
     */
    private Step<Boolean> leaveLast(ObservedState seen, boolean there, List<String> others) {
        long present = seen.czxid(READY);
        List<ZkRequest<?>> parts = new ArrayList<>(3);
        parts.add(checkUnchanged(seen));
        if (there) {
            parts.add(ZkRequest.deleteNode(path(own), -1));
        }
        if (present != 0 && others.stream().allMatch(name -> czxids.getOrDefault(name, 0L) > present)) {
            parts.add(ZkRequest.deleteNode(path(READY), -1));
        }
        return parts.size() == 1 ? new Done<>(true) : new Write<>(parts);
    }

    @Override
    protected void releaseUnclaimed(Boolean allLeft) {
        // Nothing to release.
    }
}
