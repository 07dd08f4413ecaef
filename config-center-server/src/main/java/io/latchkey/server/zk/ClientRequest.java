package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.delivery.DeliveryAck;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission.Note;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One request of a client, decoded and well-formed. */
sealed interface ClientRequest {
    /** Answered from this loop's view, when the request has its turn on the connection. */
    sealed interface Local extends ClientRequest {
        void performOn(ReadRequestHandler handler, int xid);
    }

    /** Ordered by the leader; answered when it is committed on this server. */
    sealed interface Ordered extends ClientRequest {
        /** The request to submit to the engine. */
        Request request();

        /** The author and the comment of a change. */
        default @Nullable Note note() {
            return null;
        }

        OpCode op();
    }

    /** @param ops for a multi, the ops as the client named them, since the reply has their form; otherwise empty */
    record Update(
            OpCode op,
            Request request,
            List<OpCode> ops,
            @Nullable Note note) implements Ordered {
        Update(OpCode op, Request request, List<OpCode> ops) {
            this(op, request, ops, null);
        }
    }

    /**
     * Answered when the leader has heard of the session, and has proved that it still leads: from then on the session
     * has its full timeout. If a server that is cut off answered, the client would believe that it has locks that
     * others have by now.
     */
    record Ping() implements ClientRequest {}

    /** A ping to a server without a leader. */
    record Pong() implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.ping();
        }
    }

    /** Answered when this loop's view has everything that was committed anywhere before. */
    record Sync(String path) implements ClientRequest {}

    /**
     * Its effect depends on the present members, see {@link ReconfigHandler}.
     *
     * @param joining entries of servers to add, separated by commas
     * @param leaving ids of servers to remove, separated by commas
     * @param newMembers entries of all servers, instead of both
     * @param fromConfig version of the configuration that is to be replaced; -1 for any
     */
    record Reconfig(
            @Nullable String joining,
            @Nullable String leaving,
            @Nullable String newMembers,
            long fromConfig) implements ClientRequest {}

    /** Asks for something that others may hold. */
    sealed interface LockRequest extends Ordered {
        /** Whether the request fails unless everything is free, and was not sent before. */
        boolean onlyIfFree();

        boolean isFree(DataTree tree);

        /** Paths of the queues in which it stands. */
        List<String> queues();
    }

    /** Permits of a semaphore. */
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

    /** Entries in queues of locks. */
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

    /** @param paths of entries that an earlier connection of the session has made */
    record Rejoin(List<String> paths) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.locks().rejoin(xid, this);
        }
    }

    /**
     * Follows the keys below a path: the server sends their values, then each change.
     *
     * @param id   chosen by the client, for this connection
     * @param held zxid up to which the client has everything; -1 if it has nothing
     * @param client the same on all its connections
     */
    record Follow(
            int id,
            String path,
            long held,
            long client,
            String application,
            String instance,
            Map<String, String> labels)
            implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.follows().follow(xid, this);
        }
    }

    /** What has become of the values: all up to the zxid are taken, but for those that are refused. */
    record Taken(int id, long zxid, List<DeliveryAck.Refusal> refused) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.follows().taken(xid, this);
        }
    }

    record Unfollow(int id) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.follows().unfollow(xid, this);
        }
    }

    record CloseSession(long sessionId) implements Ordered {
        @Override
        public Request request() {
            return new Request.CloseSession(sessionId);
        }

        @Override
        public OpCode op() {
            return OpCode.CLOSE_SESSION;
        }
    }

    /** Answered at once, even if other requests are under way. */
    record Auth(String scheme, byte[] credentials) implements ClientRequest {}

    /**
     * One step of signing in by SASL, answered at once.
     *
     * @param token null or empty at the beginning
     */
    record Sasl(byte @Nullable [] token) implements ClientRequest {}

    record Exists(String path, boolean watch) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.exists(xid, this);
        }
    }

    record GetData(String path, boolean watch) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.getData(xid, this);
        }
    }

    record GetAcl(String path) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.getAcl(xid, this);
        }
    }

    record GetChildren(String path, boolean watch, boolean withStat) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.getChildren(xid, this);
        }
    }

    record CountDescendants(String path) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.countDescendants(xid, this);
        }
    }

    record GetEphemerals(@Nullable String prefix) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.getEphemerals(xid, this);
        }
    }

    record WhoAmI() implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.whoAmI(xid);
        }
    }

    /** @param ops only GetData, and GetChildren without its Stat; none has a watch */
    record MultiRead(List<Local> ops) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.multiRead(xid, this);
        }
    }

    record AddWatch(String path, WatchMode mode) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.watches().addWatch(xid, this);
        }
    }

    record CheckWatches(String path, WatchSelection selection) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.watches().checkWatches(xid, this);
        }
    }

    record RemoveWatches(String path, WatchSelection selection) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.watches().removeWatches(xid, this);
        }
    }

    /** The watches of an earlier connection, and the last zxid that it has seen. */
    record SetWatches(
            long relativeZxid,
            List<String> data,
            List<String> exist,
            List<String> child,
            List<String> persistent,
            List<String> recursive)
            implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.watches().setWatches(xid, this);
        }
    }

    /** Answers a request that this server does not support, or could not read. It never reaches the engine. */
    record Refusal(ErrorCode why, boolean closes) implements Local {
        @Override
        public void performOn(ReadRequestHandler handler, int xid) {
            handler.refuse(xid, this);
        }
    }
}
