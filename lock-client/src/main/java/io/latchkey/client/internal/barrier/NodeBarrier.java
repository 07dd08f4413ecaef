package io.latchkey.client.internal.barrier;

import io.latchkey.client.DBarrier;
import io.latchkey.client.internal.recipe.NodeConditionWait;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.watch.NodeState;
import io.latchkey.client.internal.watch.NodeWatches;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A barrier that is closed while its znode exists. */
public final class NodeBarrier implements DBarrier {
    private final SharedClientState core;
    private final NodeWatches watches;
    private final RecipePath at;

    public NodeBarrier(SharedClientState core, NodeWatches watches, String name) {
        this.core = core;
        this.watches = watches;
        this.at = new RecipePath(core.options().lockRoot(), "_barriers", name);
    }

    @Override
    public String name() {
        return at.name();
    }

    private CompletableFuture<Void> createNode() {
        return at.create(core, "barrier " + name());
    }

    private CompletableFuture<Void> deleteNode() {
        return at.remove(core, "barrier " + name());
    }

    private NodeConditionWait removal(Duration atMost) {
        return new NodeConditionWait(watches, "barrier " + name(), at.path(), NodeState::absent, atMost);
    }

    @Override
    public CompletionStage<Void> setAsync() {
        return core.callbacks().publish(createNode());
    }

    @Override
    public CompletionStage<Void> removeAsync() {
        return core.callbacks().publish(deleteNode());
    }

    @Override
    public CompletionStage<Boolean> awaitAsync(Duration wait) {
        return removal(wait).async();
    }

    @Override
    public void set() throws InterruptedException {
        Void unused = core.await(this::createNode);
    }

    @Override
    public void remove() throws InterruptedException {
        Void unused = core.await(this::deleteNode);
    }

    @Override
    public boolean await(Duration wait) throws InterruptedException {
        return removal(wait).await();
    }

    @Override
    public String toString() {
        return "DBarrier[" + name() + "]";
    }
}
