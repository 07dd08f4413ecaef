package io.latchkey.client.internal.barrier;

import io.latchkey.client.Attendance;
import io.latchkey.client.DDoubleBarrier;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.watch.NodeWatches;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A double barrier: a znode with one child per member, and a {@code ready} child that signals that the members have
 * entered.
 */
public final class NodeDoubleBarrier implements DDoubleBarrier {
    /** Bounded because one transaction checks all members. */
    private static final int MEMBERS_MAX = 1_000;

    private final NodeWatches watches;
    private final RecipePath recipePath;
    private final int members;

    public NodeDoubleBarrier(SharedClientState core, NodeWatches watches, String name, int members) {
        List<String> levels = Arrays.asList(name.split("/", -1));
        if (levels.lastIndexOf(EnterAttempt.READY) > 0) {
            throw new IllegalArgumentException("'" + EnterAttempt.READY
                    + "' is reserved and may only be the first segment of the name '" + name + "'");
        }
        if (members < 1 || members > MEMBERS_MAX) {
            throw new IllegalArgumentException(
                    "the number of barrier members must be between 1 and " + MEMBERS_MAX + ", but is " + members);
        }
        this.watches = watches;
        this.recipePath = new RecipePath(core.options().lockRoot(), "_double_barriers", name);
        this.members = members;
    }

    @Override
    public String name() {
        return recipePath.name();
    }

    @Override
    public int members() {
        return members;
    }

    @Override
    public CompletionStage<Optional<Attendance>> enterAsync(Duration wait) {
        return new EnterAttempt(watches, recipePath, members, wait).async();
    }

    @Override
    public Optional<Attendance> enter(Duration wait) throws InterruptedException {
        return new EnterAttempt(watches, recipePath, members, wait).await();
    }

    @Override
    public String toString() {
        return "DDoubleBarrier[" + name() + ", " + members + "]";
    }
}
