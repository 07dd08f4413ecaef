package io.latchkey.client.internal.barrier;

import io.latchkey.client.Attendance;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.NodeWatches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One member's attempt to enter. It creates its node and counts the members. The member that completes the count
 * creates {@code ready}, in a transaction that checks every member. The others have entered only if {@code ready}
 * is newer than their own node. An older {@code ready} may be stale or belong to members that are leaving.
 */
final class EnterAttempt extends BarrierAttempt<Optional<Attendance>> {
    /** The name of the node that signals that the members have entered. */
    static final String READY = "ready";

    private final int members;
    /** The creation zxid of this member's node, or 0 until it has been observed. */
    private long ownCzxid;

    EnterAttempt(NodeWatches watches, RecipePath recipePath, int members, Duration atMost) {
        super(
                watches,
                "double barrier " + recipePath.name(),
                recipePath,
                List.of(watches.core().newId().toString(), READY),
                Optional.empty());
        this.members = members;
        setTimeout(millis(atMost));
    }

    @Override
    protected Step<Optional<Attendance>> next(ObservedState seen) {
        long created = seen.czxid(own);
        if (created == 0 && ownCzxid != 0) {
            throw new LatchkeyException(what + ": the member's znode has been removed");
        } else if (created == 0) {
            return seen.timedOut()
                    ? new Leave<>(Optional.empty())
                    : new Write<>(ZkRequest.createNode(path(own), owner(), ZkRequest.NodeMode.EPHEMERAL));
        }
        ownCzxid = created;
        long ready = seen.czxid(READY);
        if (ready > ownCzxid) {
            return new Done<>(Optional.of(enter(ready)));
        } else if (seen.version(own) > 0 || seen.cancelled()) {
            return new Leave<>(Optional.empty()); // It was marked before being counted, or the attempt was cancelled.
        }
        List<String> others = new ArrayList<>(seen.names());
        others.removeAll(List.of(own, READY));
        if (others.size() + 1 >= members) {
            if (!seen.children().keySet().containsAll(others)) {
                return new ReadChildren<>(others);
            }
            List<String> counted = others.stream()
                    .filter(name -> isCounted(seen.children().get(name)))
                    .toList();
            if (counted.size() + 1 >= members) {
                return admit(seen, counted.subList(0, members - 1));
            }
        }
        if (seen.timedOut()) {
            return new Write<>(
                    ZkRequest.writeNode(path(own), owner(), -1)); // Mark the node so that it is no longer counted.
        } else if (ready != 0 && others.isEmpty()) {
            // Left by crashed members. Curator clients would assume that members are inside.
            return new Write<>(List.of(checkUnchanged(seen), ZkRequest.deleteNode(path(READY), -1)));
        }
        return new AwaitChange<>(READY, ready); // The next member to arrive recounts.
    }

    /** Returns false for children that are not members or are about to leave. */
    private static boolean isCounted(@Nullable NodeStat child) {
        return child != null && child.ephemeralOwner() != 0 && child.version() == 0;
    }

    private Step<Optional<Attendance>> admit(ObservedState seen, List<String> others) {
        List<ZkRequest<?>> parts = new ArrayList<>(members + 3);
        parts.add(bumpVersion(seen));
        parts.add(ZkRequest.checkNode(path(own), 0));
        others.forEach(name -> parts.add(ZkRequest.checkNode(path(name), 0)));
        if (seen.czxid(READY) != 0) {
            parts.add(ZkRequest.deleteNode(path(READY), -1));
        }
        parts.add(ZkRequest.createNode(path(READY), null, ZkRequest.NodeMode.PERSISTENT));
        return new Write<>(parts);
    }

    private Attendance enter(long ready) {
        ServerSession session = home;
        if (session == null || !session.alive()) {
            throw ClientExceptions.of(core, what, ResultCode.SESSION_EXPIRED);
        }
        EnteredMember entered = new EnteredMember(watches, at, own, session, ready);
        entered.startWatching();
        return entered;
    }

    @Override
    protected void releaseUnclaimed(Optional<Attendance> result) {
        result.ifPresent(Attendance::close);
    }
}
