package io.latchkey.server.zk.codec;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.zk.watch.WatchMode;
import io.latchkey.server.zk.watch.WatchSelection;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission.Note;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A decoded, well-formed client request. */
public sealed interface ClientRequest {
    /** Served from this event loop's view when it reaches the head of the connection's queue. */
    sealed interface Local extends ClientRequest {}

    /** Ordered by the leader. The response is sent once it is committed on this server. */
    sealed interface Ordered extends ClientRequest {
        /** Returns the request to submit to the engine. */
        Request request();

        /** Returns the author and comment of the change. */
        default @Nullable Note note() {
            return null;
        }

        OpCode op();
    }

    /**
     * @param ops for a multi, the operations as the client named them, which determine the form of the response;
     *     otherwise empty
     */
    record Update(
            OpCode op,
            Request request,
            List<OpCode> ops,
            @Nullable Note note) implements Ordered {
        public Update(OpCode op, Request request, List<OpCode> ops) {
            this(op, request, ops, null);
        }
    }

    /**
     * Renews the session. The client extends its leases when it receives the response, so there is none unless the
     * renewal has succeeded.
     */
    record Ping() implements ClientRequest {}

    /** A ping to a server without a leader. */
    record Pong() implements Local {}

    /** The response is sent once this event loop's view contains everything committed before the request. */
    record Sync(String path) implements ClientRequest {}

    /**
     * A membership change, whose effect depends on the current members.
     *
     * @param joining comma-separated entries of the servers to add
     * @param leaving comma-separated IDs of the servers to remove
     * @param newMembers the entries of all servers, as an alternative to both
     * @param fromConfig the configuration version to replace, or -1 for any
     */
    record Reconfig(
            @Nullable String joining,
            @Nullable String leaving,
            @Nullable String newMembers,
            long fromConfig) implements ClientRequest {}

    /** Requests something that other clients may hold. */
    sealed interface LockRequest extends Ordered {
        /** Returns whether the request is a first attempt that fails unless everything is free. */
        boolean onlyIfFree();

        boolean isFree(DataTree tree);

        /** Returns the paths of the queues that the request joins. */
        List<String> queues();
    }

    /** Acquires semaphore permits. */
    record TakePermits(Request.TakePermits request) implements LockRequest {
        @Override
        public boolean onlyIfFree() {
            return request.onlyIfFree() && !request.retried();
        }

        @Override
        public boolean isFree(DataTree tree) {
            return request.isFree(tree);
        }

        @Override
        public List<String> queues() {
            return List.of(request.entry().queue());
        }

        @Override
        public OpCode op() {
            return OpCode.TAKE_PERMITS;
        }
    }

    /** Creates entries in lock queues. */
    record Acquire(Request.Acquire request) implements LockRequest {
        @Override
        public boolean onlyIfFree() {
            return request.onlyIfFree() && !request.retried();
        }

        @Override
        public boolean isFree(DataTree tree) {
            return request.entries().stream().allMatch(entry -> entry.isFree(tree));
        }

        @Override
        public List<String> queues() {
            return request.entries().stream().map(Request.NewEntry::queue).toList();
        }

        @Override
        public OpCode op() {
            return OpCode.ACQUIRE;
        }
    }

    /** @param paths the entries that an earlier connection of the session created */
    record Rejoin(List<String> paths) implements Local {}

    /**
     * Subscribes to the keys under a path. The server sends their values and then each change.
     *
     * @param id chosen by the client, unique per connection
     * @param held the zxid up to which the client is current, or -1
     * @param client an ID shared by all of the client's connections
     * @param reload whether the zxid comes from an earlier session, and so possibly from another cluster
     * @param heldKeys the keys that may be omitted only if they were deleted
     * @param cursor the cursor of the last push, or empty; null if the client sends none, which is unsupported
     */
    record Subscribe(
            int id,
            String path,
            long held,
            long client,
            String application,
            String instance,
            Map<String, String> labels,
            boolean reload,
            List<String> heldKeys,
            @Nullable String cursor)
            implements Local {}

    /** Acknowledges that all values up to the zxid were applied, except the rejected ones. */
    record AckDelivery(int id, long zxid, List<DeliveryRemark> refused) implements Local {}

    record Unsubscribe(int id) implements Local {}

    /** @param lost whether the client has lost the session's locks, instead of releasing them with this request */
    record CloseSession(long sessionId, boolean lost) implements Ordered {
        @Override
        public Request request() {
            return lost ? new Request.ExpireSession(sessionId) : new Request.CloseSession(sessionId);
        }

        @Override
        public OpCode op() {
            return OpCode.CLOSE_SESSION;
        }
    }

    /** Handled immediately, even while other requests are in flight. */
    record Auth(String scheme, byte[] credentials) implements ClientRequest {}

    /**
     * One step of SASL authentication, handled immediately.
     *
     * @param token null or empty in the first step
     */
    record Sasl(byte @Nullable [] token) implements ClientRequest {}

    record Exists(String path, boolean watch) implements Local {}

    record GetData(String path, boolean watch) implements Local {}

    record GetAcl(String path) implements Local {}

    record GetChildren(String path, boolean watch, boolean withStat) implements Local {}

    record CountDescendants(String path) implements Local {}

    record GetEphemerals(@Nullable String prefix) implements Local {}

    record WhoAmI() implements Local {}

    /** @param ops only GetData, and GetChildren without a Stat; none sets a watch */
    record MultiRead(List<Local> ops) implements Local {}

    record AddWatch(String path, WatchMode mode) implements Local {}

    record CheckWatches(String path, WatchSelection selection) implements Local {}

    record RemoveWatches(String path, WatchSelection selection) implements Local {}

    /** Restores the watches of an earlier connection, relative to the last zxid that it saw. */
    record SetWatches(
            long relativeZxid,
            List<String> data,
            List<String> exist,
            List<String> child,
            List<String> persistent,
            List<String> recursive)
            implements Local {}

    /** The error response to an unsupported or malformed request, which never reaches the engine. */
    record RejectedRequest(ErrorCode error, boolean closes) implements Local {}
}
