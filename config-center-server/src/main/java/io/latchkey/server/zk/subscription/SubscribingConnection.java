package io.latchkey.server.zk.subscription;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.zk.authz.ClientReadFilter;
import io.latchkey.zab.tree.Caller;
import java.util.List;

/** A connection that subscribes to configuration. */
public interface SubscribingConnection {
    long sessionId();

    /** Returns the client's address, without the port. */
    String address();

    Caller caller();

    /** Returns what the client may currently see. */
    ClientReadFilter readFilter();

    /** Sends a response that consists of a header only. */
    void respond(int xid, ErrorCode err);

    /** Returns the queue of the work for this connection's subscriptions, which precedes each response. */
    FanOutScheduler.Lane pushLane();

    /** Returns whether pushes must wait. If so, the connection calls {@link SubscriptionHandler#onDrain} later. */
    boolean isFull();

    /** Sends keys and values to a subscription, in fragments and at the pace of the client's receipts. */
    void push(int id, int flags, long zxid, List<byte[]> segments, String cursor);

    /** Returns whether pushes are waiting. If so, the connection calls {@link SubscriptionHandler#onDrain} later. */
    boolean hasQueuedPushes();

    /** Discards the waiting pushes of a subscription that has ended. */
    void discardPushes(int id);

    /** Logs why a subscription is rejected, with rate limiting. */
    void warn(String reason);

    /** Ends the connection's turn, which writes the pushes to the socket. */
    void flush();

    /** Logs an unexpected error and closes the connection, so that the client retries. */
    void fail(Throwable cause);
}
