package io.latchkey.server.zk;

import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server that reports a role of the test's choice to its subscribers. */
final class OtherRoleServer extends DelegatingServer {
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private volatile Batch last;

    OtherRoleServer(ZabServer real) {
        super(real);
    }

    @Override
    public void subscribe(Subscriber subscriber) {
        subscribers.add(subscriber);
        real().subscribe(batch -> {
            last = batch;
            subscriber.onBatch(batch);
        });
    }

    /** Returns the last batch from the real engine. */
    Batch last() {
        return last;
    }

    void reportState(ServerState role) {
        subscribers.forEach(subscriber -> subscriber.onBatch(new Batch(last.tree(), List.of(), role)));
    }
}
