package io.latchkey.zab.sim;

import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.ZNode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A socket of the client that applications have: its frames at this end, what simulated servers understand at the
 * other.
 */
final class ClientSocket implements Connection, ClientEnd {
    /** Without pushed keys. */
    private static final int EXTENSION_VERSION = 3;

    private static final int PASSWORD_BYTES = 16;

    private static final int SYNC_CONNECTED = 3;

    /** The first frame: what the client wants of this server. */
    private record Connect(long sessionId, byte[] password, int timeoutMs, boolean extended) {}

    private record Asked(int xid, Op op) {}

    private final ClientProcess process;
    private final SimConnection connection;
    private final ArrayDeque<Asked> asked = new ArrayDeque<>();
    private @Nullable Connect connect;
    private Consumer<byte[]> reader = bytes -> {};
    private Consumer<String> broken = why -> {};
    private boolean open = true;
    private long sessionId;
    private long seenZxid;
    private long attachedIn; // turn

    ClientSocket(ClientProcess process, SimNode server) {
        this.process = process;
        connection = new SimConnection(process.sim(), this, server);
    }

    SimNode server() {
        return connection.server();
    }

    void sever() {
        connection.sever();
    }

    /** It breaks, and this end is told first. */
    void reset() {
        open = false;
        connection.abandon();
        process.closed(this);
        broken.accept("connection reset");
    }

    // The client's side.

    @Override
    public void listen(Consumer<byte[]> bytes, Consumer<String> whenBroken) {
        reader = bytes;
        broken = whenBroken;
    }

    @Override
    public void write(byte[] bytes) {
        ByteBuffer all = ByteBuffer.wrap(bytes);
        while (all.hasRemaining()) {
            int length = all.getInt();
            FieldReader frame = new FieldReader(bytes, all.position(), length);
            all.position(all.position() + length);
            if (connect == null) {
                onConnect(frame);
            } else {
                take(frame);
            }
        }
    }

    @Override
    public void close() {
        open = false;
        connection.abandon();
        process.closed(this);
    }

    private void onConnect(FieldReader in) {
        in.readInt(); // protocol version
        seenZxid = in.readLong();
        int timeoutMs = in.readInt();
        long id = in.readLong();
        byte[] password = in.readBuffer();
        in.readBool(); // read-only
        boolean extended =
                in.remaining() > 0 && in.readInt() == ProtocolExtension.MAGIC && in.readInt() >= EXTENSION_VERSION;
        boolean seeksLeader =
                extended && (in.readInt() & ProtocolExtension.SEEKS_LEADER) != 0 && process.reachesLeader();
        if (id == 0 || password == null) {
            id = (long) server().id() << 56 | process.sim().nextSession();
            password = new byte[PASSWORD_BYTES];
            ByteBuffer.wrap(password).putLong(process.dice().next());
            connection.connect(seenZxid, new Request.OpenSession(id, password, timeoutMs), seeksLeader);
        } else {
            connection.connect(seenZxid, new Request.AttachSession(id, password), seeksLeader);
        }
        connect = new Connect(id, password, timeoutMs, extended);
    }

    private void take(FieldReader in) {
        int xid = in.readInt();
        OpCode op = op(in.readInt());
        if (xid == Xid.PING) {
            connection.ping();
        } else if (xid == Xid.SET_WATCHES) {
            long since = in.readLong();
            List<String> data = in.readStrings();
            List<String> missing = in.readStrings();
            List<String> children = in.readStrings();
            List<String> lasting = List.of();
            if (op == OpCode.SET_WATCHES2) {
                in.readStrings(); // those that are not recursive, of which the client has none
                lasting = in.readStrings();
            }
            connection.setWatches(new SimWatches.Brought(since, data, missing, children, lasting));
        } else {
            Op wanted = wanted(op, in);
            asked.add(new Asked(xid, wanted));
            process.sightings().onAsked(wanted, process.turn(), process.turn() == attachedIn);
            connection.ask(wanted);
        }
    }

    private static OpCode op(int number) {
        OpCode op = OpCode.of(number);
        if (op == null) {
            throw new SimFailure("ClientFrames", "a client sends opcode " + number);
        }
        return op;
    }

    private Op wanted(OpCode op, FieldReader in) {
        long seq = process.nextSeq();
        long completed = process.sim().clients().completed();
        return switch (op) {
            case EXISTS -> Op.read(seq, in.readString(), in.readBool() ? Op.Watch.ONCE : Op.Watch.NONE, completed);
            case GET_DATA -> {
                Op read = Op.read(seq, in.readString(), in.readBool() ? Op.Watch.ONCE : Op.Watch.NONE, completed);
                read.onlyIfThere = true;
                yield read;
            }
            case GET_CHILDREN ->
                Op.list(seq, in.readString(), in.readBool() ? Op.Watch.ONCE : Op.Watch.NONE, completed);
            case REMOVE_WATCHES -> Op.unwatch(seq, in.readString(), completed);
            case MULTI_READ -> Op.readAll(seq, paths(in), completed);
            case ADD_WATCH -> Op.read(seq, in.readString(), Op.Watch.RECURSIVE, completed);
            case REJOIN -> Op.rejoin(seq, in.readStrings(), completed);
            default -> Op.write(seq, write(op, in), completed);
        };
    }

    private static List<String> paths(FieldReader in) {
        List<String> paths = new ArrayList<>();
        while (FrameReader.nextPart(in) != null) {
            paths.add(in.readString());
            in.readBool();
        }
        return paths;
    }

    private Request write(OpCode op, FieldReader in) {
        return switch (op) {
            case SYNC -> new Request.Sync();
            case CLOSE_SESSION -> new Request.CloseSession(sessionId);
            case MULTI -> {
                List<Request> ops = new ArrayList<>();
                for (OpCode part = FrameReader.nextPart(in); part != null; part = FrameReader.nextPart(in)) {
                    ops.add(FrameReader.change(part, in));
                }
                yield new Request.Multi(ops);
            }
            case ACQUIRE -> {
                int flags = in.readInt();
                FrameReader.acl(in);
                List<Request.NewEntry> entries = new ArrayList<>();
                for (int left = in.readInt(); left > 0; left--) {
                    entries.add(FrameReader.entry(in));
                }
                yield new Request.Acquire(entries, Acl.OPEN, (flags & 1) != 0, (flags & 2) != 0);
            }
            case TAKE_PERMITS -> {
                int flags = in.readInt();
                FrameReader.acl(in);
                Request.NewEntry entry = FrameReader.entry(in);
                yield new Request.TakePermits(
                        entry, in.readInt(), in.readInt(), Acl.OPEN, (flags & 1) != 0, (flags & 2) != 0);
            }
            case NOTED -> {
                in.readString(); // author
                in.readString(); // comment
                yield write(op(in.readInt()), in);
            }
            default -> FrameReader.change(op, in);
        };
    }

    // The server's side.

    @Override
    public SimRandom dice() {
        return process.dice();
    }

    @Override
    public ReadSpeed reading() {
        return process.reading();
    }

    @Override
    public boolean countsItsTime() {
        return true;
    }

    /** What has come while the process stood still is lost with the connection, if that ends first. */
    @Override
    public void arrive(Runnable frame) {
        process.arrive(() -> {
            if (open) {
                frame.run();
            }
        });
    }

    private void tell(FrameWriter frame, long zxid) {
        seenZxid = Math.max(seenZxid, zxid);
        reader.accept(frame.toFrame());
    }

    @Override
    public void onAttached(SimConnection c, long id, long zxid) {
        sessionId = id;
        attachedIn = process.turn();
        process.attached(id);
        Connect g = connected();
        seenZxid = Math.max(seenZxid, zxid);
        reader.accept(answer(g.timeoutMs, id, g.password, 0));
    }

    private Connect connected() {
        if (connect == null) {
            throw new SimFailure("ClientFrames", "an answer before the client has said anything");
        }
        return connect;
    }

    private byte[] answer(int timeoutMs, long id, byte[] password, int flags) {
        FrameWriter frame = new FrameWriter()
                .int32(0)
                .int32(timeoutMs)
                .int64(id)
                .buffer(password)
                .bool(false);
        if (connected().extended) {
            frame.int32(ProtocolExtension.MAGIC).int32(EXTENSION_VERSION).int32(flags);
        }
        return frame.toFrame();
    }

    @Override
    public void onRefused(SimConnection c, SessionRejection why) {
        process.sim().rareStates().sawIf(why == SessionRejection.LEADER_ELSEWHERE, RareState.CLIENT_SENT_AWAY);
        if (why == SessionRejection.NOT_SERVING || (why == SessionRejection.BEHIND && !connected().extended)) {
            onConnectionLost(c);
        } else {
            int flags = why == SessionRejection.BEHIND
                    ? ProtocolExtension.BEHIND
                    : why == SessionRejection.LEADER_ELSEWHERE ? ProtocolExtension.LEADER_ELSEWHERE : 0;
            reader.accept(answer(0, 0, new byte[PASSWORD_BYTES], flags));
        }
    }

    @Override
    public void onConnectionLost(SimConnection c) {
        process.closed(this);
        broken.accept("closed by the server");
    }

    @Override
    public void onPing(SimConnection c, long zxid) {
        tell(new FrameWriter().header(Xid.PING, zxid, ErrorCode.OK), zxid);
    }

    @Override
    public void onWatchesSet(SimConnection c, long zxid, List<String> fired) {
        tell(new FrameWriter().header(Xid.SET_WATCHES, zxid, ErrorCode.OK), zxid);
    }

    @Override
    public void onEvent(SimConnection c, SimEvent what, String path, long zxid) {
        FrameWriter event = new FrameWriter().header(Xid.EVENT, zxid, ErrorCode.OK);
        tell(event.int32(what.code()).int32(SYNC_CONNECTED).string(path), zxid);
        process.onEvent();
    }

    @Override
    public void onEntry(SimConnection c, SimEntries.Status entry, long zxid) {
        tell(new FrameWriter().header(Xid.ENTRY, zxid, ErrorCode.OK).entry(entry), zxid);
    }

    @Override
    public void onAnswer(SimConnection c, Op op, String result, long zxid) {
        Asked question = asked.poll();
        if (question == null || question.op != op) {
            throw new SimFailure("SessionOrder", "answered out of turn: " + op);
        }
        process.sim().clients().onAnswer(op, seenZxid);
        process.sightings().onAnswer(op, process.turn(), sessionId);
        tell(answer(question.xid, op, zxid), zxid);
    }

    private static FrameWriter answer(int xid, Op op, long zxid) {
        FrameWriter frame = new FrameWriter();
        if (op.reply instanceof Result.Failed failed) {
            return frame.header(xid, zxid, failed.why());
        } else if (op.kind == Op.Kind.REJOIN || !op.entries.isEmpty()) {
            return frame.header(xid, zxid, ErrorCode.OK).entries(op.entries);
        } else if (op.kind == Op.Kind.READ_ALL) {
            return frame.header(xid, zxid, ErrorCode.OK).nodes(op.nodes);
        } else if (op.kind == Op.Kind.WRITE) {
            frame.header(xid, zxid, ErrorCode.OK);
            if (op.reply instanceof Result.Multi results && op.request instanceof Request.Multi multi) {
                return frame.multi(multi.ops(), results);
            }
            return op.unordered ? frame.string("/") : op.reply == null ? frame : frame.result(op.reply);
        } else if (op.watch == Op.Watch.RECURSIVE) {
            return frame.header(xid, zxid, ErrorCode.OK).int32(0);
        } else if (op.kind == Op.Kind.UNWATCH) {
            return frame.header(xid, zxid, ErrorCode.OK);
        }
        ZNode node = op.nodes.get(0);
        if (node == null) {
            return frame.header(xid, zxid, ErrorCode.NO_NODE);
        }
        frame.header(xid, zxid, ErrorCode.OK);
        if (op.kind == Op.Kind.LIST) {
            return frame.names(node.childNames());
        }
        return op.onlyIfThere ? frame.buffer(node.data()).stat(node.stat()) : frame.stat(node.stat());
    }
}
