package io.latchkey.server.zk.codec;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.zk.watch.WatchMode;
import io.latchkey.server.zk.watch.WatchSelection;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.TimeToLive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the body of a request frame into a complete, well-formed {@link ClientRequest}. Malformed requests are
 * rejected here. As in ZooKeeper, trailing bytes are ignored.
 */
public final class RequestCodec {
    private static final int TTL_FLAGS_MIN = 5;
    private static final int TTL_FLAGS_MAX = 6;
    private static final int MULTI_END = -1;
    private static final int ONLY_IF_FREE = 1;
    private static final int RETRIED = 2;
    private static final int ENTRY_BYTES_MIN = 16;
    private static final int LABELS_MAX = 20;
    private static final int REJECTED_VALUES_MAX = 100;

    private static final ClientRequest PING = new ClientRequest.Ping();
    private static final ClientRequest WHO_AM_I = new ClientRequest.WhoAmI();
    /** As in ZooKeeper, an unknown request closes the connection, because the expected response is unknown. */
    private static final ClientRequest UNKNOWN = new ClientRequest.RejectedRequest(ErrorCode.UNIMPLEMENTED, true);

    private static final ClientRequest MALFORMED =
            new ClientRequest.RejectedRequest(ErrorCode.MARSHALLING_ERROR, false);

    private RequestCodec() {}

    /**
     * @param type the type in the request header
     * @param sessionId the connection's session, for requests that close it
     * @param extended whether the connection has negotiated the Latchkey extension
     */
    public static ClientRequest decode(int type, JuteReader in, long sessionId, boolean extended) {
        OpCode op = OpCode.of(type);
        if (op == null || (op.isExtension() && !extended)) {
            return UNKNOWN;
        }
        try {
            return decode(op, in, sessionId);
        } catch (MalformedRequestException e) {
            return MALFORMED;
        }
    }

    private static ClientRequest decode(OpCode op, JuteReader in, long sessionId) {
        return switch (op) {
            case PING -> PING;
            case WHO_AM_I -> WHO_AM_I;
            case EXISTS -> new ClientRequest.Exists(in.path(), in.bool());
            case GET_DATA -> new ClientRequest.GetData(in.path(), in.bool());
            case GET_ACL -> new ClientRequest.GetAcl(in.path());
            case GET_CHILDREN -> new ClientRequest.GetChildren(in.path(), in.bool(), false);
            case GET_CHILDREN2 -> new ClientRequest.GetChildren(in.path(), in.bool(), true);
            case GET_ALL_CHILDREN_NUMBER -> new ClientRequest.CountDescendants(in.path());
            case GET_EPHEMERALS -> new ClientRequest.GetEphemerals(in.string());
            case MULTI_READ -> new ClientRequest.MultiRead(readOps(in));
            case ADD_WATCH -> new ClientRequest.AddWatch(in.path(), watchMode(in.int32()));
            case CHECK_WATCHES -> new ClientRequest.CheckWatches(in.path(), selection(in.int32()));
            case REMOVE_WATCHES -> new ClientRequest.RemoveWatches(in.path(), selection(in.int32()));
            case SET_WATCHES -> setWatches(in, false);
            case SET_WATCHES2 -> setWatches(in, true);
            case SYNC -> new ClientRequest.Sync(in.path());
            case CLOSE_SESSION -> new ClientRequest.CloseSession(sessionId, false);
            case AUTH -> auth(in);
            case SASL -> new ClientRequest.Sasl(in.buffer());
            case MULTI -> multi(in);
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, SET_ACL ->
                new ClientRequest.Update(op, update(op, in), List.of());
            case RECONFIG -> new ClientRequest.Reconfig(in.string(), in.string(), in.string(), in.int64());
            case ACQUIRE -> new ClientRequest.Acquire(acquire(in));
            case TAKE_PERMITS -> new ClientRequest.TakePermits(takePermits(in));
            case REJOIN -> new ClientRequest.Rejoin(in.paths());
            case NOTED -> withMetadata(in, sessionId);
            case FOLLOW -> subscribe(in);
            case TAKEN -> new ClientRequest.AckDelivery(in.int32(), in.int64(), rejectedValues(in));
            case UNFOLLOW -> new ClientRequest.Unsubscribe(in.int32());
            case CHECK -> UNKNOWN;
        };
    }

    private static ClientRequest subscribe(JuteReader in) {
        int id = in.int32();
        String path = in.path();
        long held = in.int64();
        long client = in.int64();
        String application = in.text();
        String instance = in.text();
        int count = in.int32();
        if (count < 0 || count > LABELS_MAX) {
            throw new MalformedRequestException("too many labels: " + count);
        }
        Map<String, String> labels = new HashMap<>();
        for (int i = 0; i < count; i++) {
            labels.put(in.text(), in.text());
        }
        boolean reload = in.remaining() > 0 && in.bool();
        List<String> heldKeys = in.remaining() > 0 ? heldKeys(in) : List.of();
        String cursor = in.remaining() > 0 ? in.text() : null;
        return new ClientRequest.Subscribe(
                id, path, held, client, application, instance, labels, reload, heldKeys, cursor);
    }

    private static List<String> heldKeys(JuteReader in) {
        int count = in.int32();
        if (count < 0 || count > ProtocolExtension.HELD_KEYS_MAX) {
            throw new MalformedRequestException("too many held keys: " + count);
        }
        List<String> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            String key = in.text();
            if (key.isEmpty() || ZPath.problem("/" + key) != null) {
                throw new MalformedRequestException("a held key is not a valid path");
            }
            keys.add(key);
        }
        return keys;
    }

    private static List<DeliveryRemark> rejectedValues(JuteReader in) {
        int count = in.int32();
        if (count < 0 || count > REJECTED_VALUES_MAX) {
            throw new MalformedRequestException("too many rejected values: " + count);
        }
        List<DeliveryRemark> refused = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            refused.add(DeliveryRemark.decode(in.text(), in.int32(), in.text()));
        }
        return refused;
    }

    private static Request update(OpCode op, JuteReader in) {
        return switch (op) {
            case CREATE, CREATE2, CREATE_CONTAINER -> create(in);
            case CREATE_TTL -> createTtl(in);
            case DELETE -> new Request.Delete(in.path(), in.int32());
            case SET_DATA -> new Request.SetData(in.path(), in.buffer(), in.int32());
            case SET_ACL -> new Request.SetAcl(in.path(), in.acl(), in.int32());
            case CHECK -> new Request.Check(in.path(), in.int32());
            default -> throw new MalformedRequestException(op + " is not a write operation");
        };
    }

    /**
     * Decodes a create request. Unknown flags are not malformed: the leader rejects them in session order, like any
     * failing write.
     */
    private static Request create(JuteReader in) {
        String path = in.path();
        byte[] data = in.buffer();
        List<Acl> acl = in.acl();
        int flags = in.int32();
        CreateMode mode = mode(flags);
        return mode == null ? new Request.Refused(ErrorCode.BAD_ARGUMENTS) : new Request.Create(path, data, acl, mode);
    }

    private static Request createTtl(JuteReader in) {
        String path = in.path();
        byte[] data = in.buffer();
        List<Acl> acl = in.acl();
        int flags = in.int32();
        long ttlMs = in.int64();
        if (isTtl(flags) && ttlMs > 0 && ttlMs <= TimeToLive.MS_MAX) {
            CreateMode mode = flags == TTL_FLAGS_MIN ? CreateMode.PERSISTENT : CreateMode.PERSISTENT_SEQUENTIAL;
            return new Request.Create(path, data, TimeToLive.with(acl, ttlMs), mode);
        }
        return new Request.Refused(ErrorCode.BAD_ARGUMENTS);
    }

    /** Adapts the request for a server with TTL znodes disabled. */
    public static Request withoutTtl(Request request) {
        if (request instanceof Request.Multi(List<Request> ops)) {
            return new Request.Multi(ops.stream().map(RequestCodec::withoutTtl).toList());
        }
        return request instanceof Request.Create create && TimeToLive.of(create.acl()) > 0
                ? new Request.Refused(ErrorCode.UNIMPLEMENTED)
                : request;
    }

    private static @Nullable CreateMode mode(int flags) {
        for (CreateMode mode : CreateMode.values()) {
            if (mode.flags() == flags) {
                return mode;
            }
        }
        return null;
    }

    private static boolean isTtl(int flags) {
        return flags >= TTL_FLAGS_MIN && flags <= TTL_FLAGS_MAX;
    }

    private static Request.TakePermits takePermits(JuteReader in) {
        int flags = acquireFlags(in);
        List<Acl> acl = in.acl();
        Request.NewEntry entry = entry(in);
        return new Request.TakePermits(
                entry, in.int32(), in.int32(), acl, (flags & ONLY_IF_FREE) != 0, (flags & RETRIED) != 0);
    }

    private static int acquireFlags(JuteReader in) {
        int flags = in.int32();
        if ((flags & ~(ONLY_IF_FREE | RETRIED)) != 0) {
            throw new MalformedRequestException("invalid flags " + flags + " for a queue entry");
        }
        return flags;
    }

    private static Request.NewEntry entry(JuteReader in) {
        return new Request.NewEntry(in.path(), in.int32(), in.path(), in.buffer());
    }

    private static Request.Acquire acquire(JuteReader in) {
        int flags = acquireFlags(in);
        List<Acl> acl = in.acl();
        int count = in.count(ENTRY_BYTES_MIN);
        List<Request.NewEntry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(entry(in));
        }
        return new Request.Acquire(List.copyOf(entries), acl, (flags & ONLY_IF_FREE) != 0, (flags & RETRIED) != 0);
    }

    private static ClientRequest withMetadata(JuteReader in, long sessionId) {
        Note note = new Note(in.text(), in.text());
        OpCode op = OpCode.of(in.int32());
        if (op != null && op != OpCode.NOTED && decode(op, in, sessionId) instanceof ClientRequest.Update write) {
            return new ClientRequest.Update(write.op(), write.request(), write.ops(), note);
        }
        throw new MalformedRequestException("a comment is not allowed on " + op + ", which is not a write operation");
    }

    private static ClientRequest multi(JuteReader in) {
        List<OpCode> ops = new ArrayList<>();
        List<Request> requests = new ArrayList<>();
        for (OpCode op = nextOp(in); op != null; op = nextOp(in)) {
            Request request = update(op, in);
            if (op == OpCode.SET_ACL || (op != OpCode.CREATE_TTL && request instanceof Request.Refused)) {
                throw new MalformedRequestException(op + " is not allowed in a multi, or has unknown flags");
            }
            ops.add(op);
            requests.add(request);
        }
        return new ClientRequest.Update(OpCode.MULTI, new Request.Multi(List.copyOf(requests)), List.copyOf(ops));
    }

    private static List<ClientRequest.Local> readOps(JuteReader in) {
        List<ClientRequest.Local> ops = new ArrayList<>();
        for (OpCode op = nextOp(in); op != null; op = nextOp(in)) {
            String path = in.path();
            in.bool(); // A multi sets no watches.
            if (op == OpCode.GET_DATA) {
                ops.add(new ClientRequest.GetData(path, false));
            } else if (op == OpCode.GET_CHILDREN) {
                ops.add(new ClientRequest.GetChildren(path, false, false));
            } else {
                throw new MalformedRequestException(op + " is not allowed in a read-only multi");
            }
        }
        return List.copyOf(ops);
    }

    /** Returns null at the end of the multi. */
    private static @Nullable OpCode nextOp(JuteReader in) {
        int type = in.int32();
        boolean done = in.bool();
        in.int32(); // An error code, used only in responses.
        if (done) {
            return null;
        }
        OpCode op = type == MULTI_END ? null : OpCode.of(type);
        if (op == null) {
            throw new MalformedRequestException("unknown operation " + type + " in a multi");
        }
        return op;
    }

    private static ClientRequest auth(JuteReader in) {
        in.int32(); // A type field that was never used.
        String scheme = in.string();
        byte[] credentials = in.buffer();
        return new ClientRequest.Auth(scheme == null ? "" : scheme, credentials == null ? new byte[0] : credentials);
    }

    private static ClientRequest setWatches(JuteReader in, boolean withPersistent) {
        return new ClientRequest.SetWatches(
                in.int64(),
                in.paths(),
                in.paths(),
                in.paths(),
                withPersistent ? in.paths() : List.of(),
                withPersistent ? in.paths() : List.of());
    }

    private static WatchMode watchMode(int mode) {
        return switch (mode) {
            case 0 -> WatchMode.PERSISTENT;
            case 1 -> WatchMode.RECURSIVE;
            default -> throw new MalformedRequestException("unknown watch mode " + mode);
        };
    }

    private static WatchSelection selection(int type) {
        WatchSelection selection = WatchSelection.of(type);
        if (selection == null) {
            throw new MalformedRequestException("unknown watch type " + type);
        }
        return selection;
    }
}
