package io.latchkey.server.zk.codec;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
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
    public static ClientRequest decode(int type, FieldReader in, long sessionId, boolean extended) {
        OpCode op = OpCode.of(type);
        if (op == null || (op.isExtension() && !extended)) {
            return UNKNOWN;
        }
        try {
            return decode(op, in, sessionId);
        } catch (MalformedFrameException e) {
            return MALFORMED;
        }
    }

    private static ClientRequest decode(OpCode op, FieldReader in, long sessionId) {
        return switch (op) {
            case PING -> PING;
            case WHO_AM_I -> WHO_AM_I;
            case EXISTS -> new ClientRequest.Exists(path(in), in.readBool());
            case GET_DATA -> new ClientRequest.GetData(path(in), in.readBool());
            case GET_ACL -> new ClientRequest.GetAcl(path(in));
            case GET_CHILDREN -> new ClientRequest.GetChildren(path(in), in.readBool(), false);
            case GET_CHILDREN2 -> new ClientRequest.GetChildren(path(in), in.readBool(), true);
            case GET_ALL_CHILDREN_NUMBER -> new ClientRequest.CountDescendants(path(in));
            case GET_EPHEMERALS -> new ClientRequest.GetEphemerals(in.readNullableString());
            case MULTI_READ -> new ClientRequest.MultiRead(readOps(in));
            case ADD_WATCH -> new ClientRequest.AddWatch(path(in), watchMode(in.readInt()));
            case CHECK_WATCHES -> new ClientRequest.CheckWatches(path(in), selection(in.readInt()));
            case REMOVE_WATCHES -> new ClientRequest.RemoveWatches(path(in), selection(in.readInt()));
            case SET_WATCHES -> setWatches(in, false);
            case SET_WATCHES2 -> setWatches(in, true);
            case SYNC -> new ClientRequest.Sync(path(in));
            case CLOSE_SESSION -> new ClientRequest.CloseSession(sessionId, false);
            case AUTH -> auth(in);
            case SASL -> new ClientRequest.Sasl(in.readBuffer());
            case MULTI -> multi(in);
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, SET_ACL ->
                new ClientRequest.Update(op, update(op, in), List.of());
            case RECONFIG ->
                new ClientRequest.Reconfig(
                        in.readNullableString(), in.readNullableString(), in.readNullableString(), in.readLong());
            case ACQUIRE -> new ClientRequest.Acquire(acquire(in));
            case TAKE_PERMITS -> new ClientRequest.TakePermits(takePermits(in));
            case REJOIN -> new ClientRequest.Rejoin(in.readList(RequestCodec::path));
            case NOTED -> withMetadata(in, sessionId);
            case FOLLOW -> subscribe(in);
            case TAKEN -> new ClientRequest.AckDelivery(in.readInt(), in.readLong(), rejectedValues(in));
            case UNFOLLOW -> new ClientRequest.Unsubscribe(in.readInt());
            case CHECK -> UNKNOWN;
        };
    }

    private static String path(FieldReader in) {
        String path = in.readNullableString();
        if (path == null) {
            throw new MalformedFrameException("a path is missing");
        }
        return path;
    }

    private static ClientRequest subscribe(FieldReader in) {
        int id = in.readInt();
        String path = path(in);
        long held = in.readLong();
        long client = in.readLong();
        String application = in.readString();
        String instance = in.readString();
        int count = in.readInt();
        if (count < 0 || count > LABELS_MAX) {
            throw new MalformedFrameException("too many labels: " + count);
        }
        Map<String, String> labels = new HashMap<>();
        for (int i = 0; i < count; i++) {
            labels.put(in.readString(), in.readString());
        }
        boolean reload = in.remaining() > 0 && in.readBool();
        List<String> heldKeys = in.remaining() > 0 ? heldKeys(in) : List.of();
        String cursor = in.remaining() > 0 ? in.readString() : null;
        return new ClientRequest.Subscribe(
                id, path, held, client, application, instance, labels, reload, heldKeys, cursor);
    }

    private static List<String> heldKeys(FieldReader in) {
        int count = in.readInt();
        if (count < 0 || count > ProtocolExtension.HELD_KEYS_MAX) {
            throw new MalformedFrameException("too many held keys: " + count);
        }
        List<String> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            String key = in.readString();
            if (key.isEmpty() || ZPath.problem("/" + key) != null) {
                throw new MalformedFrameException("a held key is not a valid path");
            }
            keys.add(key);
        }
        return keys;
    }

    private static List<DeliveryRemark> rejectedValues(FieldReader in) {
        int count = in.readInt();
        if (count < 0 || count > REJECTED_VALUES_MAX) {
            throw new MalformedFrameException("too many rejected values: " + count);
        }
        List<DeliveryRemark> refused = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            refused.add(DeliveryRemark.decode(in.readString(), in.readInt(), in.readString()));
        }
        return refused;
    }

    private static Request update(OpCode op, FieldReader in) {
        return switch (op) {
            case CREATE, CREATE2, CREATE_CONTAINER -> create(in);
            case CREATE_TTL -> createTtl(in);
            case DELETE -> new Request.Delete(path(in), in.readInt());
            case SET_DATA -> new Request.SetData(path(in), in.readBuffer(), in.readInt());
            case SET_ACL -> new Request.SetAcl(path(in), AclCodec.read(in), in.readInt());
            case CHECK -> new Request.Check(path(in), in.readInt());
            default -> throw new MalformedFrameException(op + " is not a write operation");
        };
    }

    /**
     * Decodes a create request. Unknown flags are not malformed: the leader rejects them in session order, like any
     * failing write.
     */
    private static Request create(FieldReader in) {
        String path = path(in);
        byte[] data = in.readBuffer();
        List<Acl> acl = AclCodec.read(in);
        int flags = in.readInt();
        CreateMode mode = mode(flags);
        return mode == null ? new Request.Refused(ErrorCode.BAD_ARGUMENTS) : new Request.Create(path, data, acl, mode);
    }

    private static Request createTtl(FieldReader in) {
        String path = path(in);
        byte[] data = in.readBuffer();
        List<Acl> acl = AclCodec.read(in);
        int flags = in.readInt();
        long ttlMs = in.readLong();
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

    private static Request.TakePermits takePermits(FieldReader in) {
        int flags = acquireFlags(in);
        List<Acl> acl = AclCodec.read(in);
        Request.NewEntry entry = entry(in);
        return new Request.TakePermits(
                entry, in.readInt(), in.readInt(), acl, (flags & ONLY_IF_FREE) != 0, (flags & RETRIED) != 0);
    }

    private static int acquireFlags(FieldReader in) {
        int flags = in.readInt();
        if ((flags & ~(ONLY_IF_FREE | RETRIED)) != 0) {
            throw new MalformedFrameException("invalid flags " + flags + " for a queue entry");
        }
        return flags;
    }

    private static Request.NewEntry entry(FieldReader in) {
        return new Request.NewEntry(path(in), in.readInt(), path(in), in.readBuffer());
    }

    private static Request.Acquire acquire(FieldReader in) {
        int flags = acquireFlags(in);
        List<Acl> acl = AclCodec.read(in);
        List<Request.NewEntry> entries = in.readList(RequestCodec::entry);
        return new Request.Acquire(List.copyOf(entries), acl, (flags & ONLY_IF_FREE) != 0, (flags & RETRIED) != 0);
    }

    private static ClientRequest withMetadata(FieldReader in, long sessionId) {
        Note note = new Note(in.readString(), in.readString());
        OpCode op = OpCode.of(in.readInt());
        if (op != null && op != OpCode.NOTED && decode(op, in, sessionId) instanceof ClientRequest.Update write) {
            return new ClientRequest.Update(write.op(), write.request(), write.ops(), note);
        }
        throw new MalformedFrameException("a comment is not allowed on " + op + ", which is not a write operation");
    }

    private static ClientRequest multi(FieldReader in) {
        List<OpCode> ops = new ArrayList<>();
        List<Request> requests = new ArrayList<>();
        for (OpCode op = nextOp(in); op != null; op = nextOp(in)) {
            Request request = update(op, in);
            if (op == OpCode.SET_ACL || (op != OpCode.CREATE_TTL && request instanceof Request.Refused)) {
                throw new MalformedFrameException(op + " is not allowed in a multi, or has unknown flags");
            }
            ops.add(op);
            requests.add(request);
        }
        return new ClientRequest.Update(OpCode.MULTI, new Request.Multi(List.copyOf(requests)), List.copyOf(ops));
    }

    private static List<ClientRequest.Local> readOps(FieldReader in) {
        List<ClientRequest.Local> ops = new ArrayList<>();
        for (OpCode op = nextOp(in); op != null; op = nextOp(in)) {
            String path = path(in);
            in.readBool(); // A multi sets no watches.
            if (op == OpCode.GET_DATA) {
                ops.add(new ClientRequest.GetData(path, false));
            } else if (op == OpCode.GET_CHILDREN) {
                ops.add(new ClientRequest.GetChildren(path, false, false));
            } else {
                throw new MalformedFrameException(op + " is not allowed in a read-only multi");
            }
        }
        return List.copyOf(ops);
    }

    /** Returns null at the end of the multi. */
    private static @Nullable OpCode nextOp(FieldReader in) {
        int type = in.readInt();
        boolean done = in.readBool();
        in.readInt(); // An error code, used only in responses.
        if (done) {
            return null;
        }
        OpCode op = type == MULTI_END ? null : OpCode.of(type);
        if (op == null) {
            throw new MalformedFrameException("unknown operation " + type + " in a multi");
        }
        return op;
    }

    private static ClientRequest auth(FieldReader in) {
        in.readInt(); // A type field that was never used.
        String scheme = in.readString();
        byte[] credentials = in.readBuffer();
        return new ClientRequest.Auth(scheme, credentials == null ? new byte[0] : credentials);
    }

    private static ClientRequest setWatches(FieldReader in, boolean withPersistent) {
        return new ClientRequest.SetWatches(
                in.readLong(),
                in.readList(RequestCodec::path),
                in.readList(RequestCodec::path),
                in.readList(RequestCodec::path),
                withPersistent ? in.readList(RequestCodec::path) : List.of(),
                withPersistent ? in.readList(RequestCodec::path) : List.of());
    }

    private static WatchMode watchMode(int mode) {
        return switch (mode) {
            case 0 -> WatchMode.PERSISTENT;
            case 1 -> WatchMode.RECURSIVE;
            default -> throw new MalformedFrameException("unknown watch mode " + mode);
        };
    }

    private static WatchSelection selection(int type) {
        WatchSelection selection = WatchSelection.of(type);
        if (selection == null) {
            throw new MalformedFrameException("unknown watch type " + type);
        }
        return selection;
    }
}
