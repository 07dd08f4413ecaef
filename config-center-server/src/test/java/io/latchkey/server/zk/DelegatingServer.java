package io.latchkey.server.zk;

import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.Submission;

/** Delegates to a real engine, except for the methods that a test overrides. */
class DelegatingServer implements ZabServer {
    private final ZabServer real;

    DelegatingServer(ZabServer real) {
        this.real = real;
    }

    ZabServer real() {
        return real;
    }

    @Override
    public void start() {
        real.start();
    }

    @Override
    public void subscribe(Subscriber subscriber) {
        real.subscribe(subscriber);
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        real.unsubscribe(subscriber);
    }

    @Override
    public boolean submit(Submission submission, ReplyTo pending) {
        return real.submit(submission, pending);
    }

    @Override
    public boolean sync(ReplyTo pending) {
        return real.sync(pending);
    }

    @Override
    public boolean renew(long sessionId, ReplyTo pending) {
        return real.renew(sessionId, pending);
    }

    @Override
    public void touch(long[] sessionIds) {
        real.touch(sessionIds);
    }

    @Override
    public EngineStatus status() {
        return real.status();
    }

    @Override
    public void close() {
        real.close();
    }
}
