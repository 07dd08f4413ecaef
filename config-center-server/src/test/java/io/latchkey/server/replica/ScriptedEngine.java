package io.latchkey.server.replica;

import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An engine that the test drives: submissions commit with the next {@link #publish}. */
final class ScriptedEngine implements ZabServer {
    private final Preparer preparer = new Preparer(List.of());
    private final List<ReplyTo> synced = new ArrayList<>();
    private final List<Committed> next = new ArrayList<>();
    private @Nullable Subscriber subscriber;
    private DataTree tree = DataTree.empty();
    private ServerState state = serving(1);
    private int capacity = Integer.MAX_VALUE;

    static ServerState serving(long epoch) {
        return new ServerState(1, Role.LEADING, Phase.BROADCAST, epoch, 1);
    }

    static ServerState looking() {
        return new ServerState(1, Role.LOOKING, Phase.ELECTION, 1, -1);
    }

    static ServerState betweenLeaders() {
        return new ServerState(1, Role.LOOKING, Phase.ELECTION, 1, -1, true);
    }

    @Override
    public void start() {}

    @Override
    public void subscribe(Subscriber s) {
        subscriber = s;
        publish();
    }

    @Override
    public void unsubscribe(Subscriber s) {
        subscriber = null;
    }

    /** Limits the number of further submissions that are accepted. */
    void setCapacity(int submissions) {
        capacity = submissions;
    }

    @Override
    public boolean submit(Submission submission, @Nullable ReplyTo pending) {
        if (capacity == 0) {
            return false;
        }
        capacity--;
        Preparer.Prepared prepared = preparer.prepare(tree, tree.zxid() + 1, 1, 1, 1, submission);
        tree = prepared.applied().tree();
        next.add(new Committed(
                tree.zxid(),
                prepared.txn(),
                tree,
                prepared.applied().result(),
                prepared.applied().changes(),
                pending));
        return true;
    }

    @Override
    public boolean sync(ReplyTo pending) {
        if (capacity == 0) {
            return false;
        }
        capacity--;
        synced.add(pending);
        return true;
    }

    /** Commits a submission from another event loop or server. */
    void commit(Submission submission) {
        submit(submission, null);
    }

    void publish() {
        if (subscriber != null) {
            subscriber.onBatch(new Batch(tree, List.copyOf(next), List.copyOf(synced), state));
        }
        next.clear();
        synced.clear();
    }

    void become(ServerState s) {
        state = s;
        publish();
    }

    DataTree tree() {
        return tree;
    }

    @Override
    public boolean renew(long sessionId, ReplyTo pending) {
        return sync(pending);
    }

    @Override
    public void touch(long[] sessionIds) {}

    @Override
    public EngineStatus status() {
        return EngineStatus.unmeasured(state, tree.zxid(), List.of(), DiskStatus.UNKNOWN, PastDivergences.NONE, null);
    }

    @Override
    public void close() {}
}
