package io.latchkey.server.zk.codec;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import io.latchkey.server.zk.lock.LockEntry;
import io.latchkey.server.zk.watch.EventType;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Stat;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes responses and events. Each method writes one whole frame, except those for the parts of a multi. */
public final class ReplyCodec {
    /** The zxid for catch-up events, which no single transaction caused, and for unknown requests. */
    public static final long NO_ZXID = -1;

    private static final int SYNC_CONNECTED = 3;
    private static final int MULTI_END = -1;
    private static final int ERROR_RESULT = -1;

    private final FieldWriter out;

    public ReplyCodec(FieldWriter out) {
        this.out = out;
    }

    private int begin(int xid, long zxid) {
        int start = out.beginFrame();
        out.writeInt(xid);
        out.writeLong(zxid);
        out.writeInt(0);
        return start;
    }

    /** Writes a header-only response, for requests that return nothing and for failures. */
    public void header(int xid, long zxid, ErrorCode err) {
        int start = out.beginFrame();
        out.writeInt(xid);
        out.writeLong(zxid);
        out.writeInt(err.code());
        out.endFrame(start);
    }

    /** Writes a SASL step. Clients read the body even if there is an error. */
    public void sasl(int xid, ErrorCode err, byte @Nullable [] token) {
        int start = out.beginFrame();
        out.writeInt(xid);
        out.writeLong(0);
        out.writeInt(err.code());
        out.writeBuffer(token);
        out.endFrame(start);
    }

    public void event(long zxid, EventType type, String path) {
        int start = begin(Xid.EVENT, zxid);
        out.writeInt(type.code());
        out.writeInt(SYNC_CONNECTED);
        out.writeString(path);
        out.endFrame(start);
    }

    /** Writes {@link ProtocolExtension#STOPPING_EVENT}. */
    public void stopping() {
        int start = begin(Xid.EVENT, 0);
        out.writeInt(ProtocolExtension.STOPPING_EVENT);
        out.writeInt(SYNC_CONNECTED);
        out.writeString("/");
        out.endFrame(start);
    }

    public void stat(int xid, long zxid, Stat stat) {
        int start = begin(xid, zxid);
        writeStat(stat);
        out.endFrame(start);
    }

    public void data(int xid, long zxid, byte @Nullable [] data, Stat stat) {
        int start = begin(xid, zxid);
        out.writeBuffer(data);
        writeStat(stat);
        out.endFrame(start);
    }

    public void acl(int xid, long zxid, List<Acl> acl, Stat stat) {
        int start = begin(xid, zxid);
        AclCodec.write(out, acl);
        writeStat(stat);
        out.endFrame(start);
    }

    /** @param stat null for requests whose response has no Stat */
    public void children(int xid, long zxid, Collection<String> names, @Nullable Stat stat) {
        int start = begin(xid, zxid);
        out.writeStrings(names);
        if (stat != null) {
            writeStat(stat);
        }
        out.endFrame(start);
    }

    public void path(int xid, long zxid, String path) {
        int start = begin(xid, zxid);
        out.writeString(path);
        out.endFrame(start);
    }

    public void count(int xid, long zxid, int count) {
        int start = begin(xid, zxid);
        out.writeInt(count);
        out.endFrame(start);
    }

    public void whoAmI(int xid, long zxid, List<Id> ids) {
        int start = begin(xid, zxid);
        out.writeInt(ids.size());
        for (Id id : ids) {
            out.writeString(id.scheme());
            out.writeString(id.id());
        }
        out.endFrame(start);
    }

    /** Reports a change to a queue entry since the last response about it. */
    public void entry(long zxid, LockEntry entry) {
        int start = begin(Xid.ENTRY, zxid);
        entryBody(entry);
        out.endFrame(start);
    }

    /**
     * Pushes a range of the encoded count and entries.
     *
     * @param cursor null unless the range is the last
     */
    public void pushFragment(long zxid, int id, int flags, int offset, byte[] range, @Nullable String cursor) {
        int start = begin(Xid.PUSH, zxid);
        out.writeInt(id);
        out.writeInt(flags | ProtocolExtension.FRAGMENT);
        out.writeInt(offset);
        out.writeBuffer(range);
        out.writeBuffer(cursor == null ? null : cursor.getBytes(StandardCharsets.UTF_8));
        out.endFrame(start);
    }

    public void entries(int xid, long zxid, List<LockEntry> entries) {
        int start = begin(xid, zxid);
        out.writeInt(entries.size());
        entries.forEach(this::entryBody);
        out.endFrame(start);
    }

    private void entryBody(LockEntry entry) {
        out.writeString(entry.path());
        out.writeLong(entry.czxid());
        out.writeInt(entry.state().code());
    }

    /** Writes the response to a single ordered request or a multi. */
    public void result(int xid, long zxid, ClientRequest.Ordered request, Result notified) {
        Result result = request.op() == OpCode.MULTI ? notified : singleResult(notified);
        switch (result) {
            case Result.Failed failed -> header(xid, zxid, failed.why());
            case Result.Created created -> {
                int start = begin(xid, zxid);
                created(request.op(), created);
                out.endFrame(start);
            }
            case Result.Updated(Stat stat) -> stat(xid, zxid, stat);
            case Result.Multi(List<Result> results)
            when request instanceof ClientRequest.Update update -> {
                int start = begin(xid, zxid);
                multi(update.ops(), results);
                out.endFrame(start);
            }
            case Result.Multi _, Result.Done _, Result.Attached _ -> header(xid, zxid, ErrorCode.OK);
        }
    }

    /** Replacing an unused default znode takes two steps, of which the client sees only the second. */
    private static Result singleResult(Result result) {
        return result instanceof Result.Multi r && !r.ops().isEmpty() ? r.ops().getLast() : result;
    }

    private void created(OpCode op, Result.Created result) {
        out.writeString(result.path());
        if (op != OpCode.CREATE) {
            writeStat(result.stat());
        }
    }

    private void multi(List<OpCode> ops, List<Result> results) {
        for (int i = 0; i < results.size(); i++) {
            switch (singleResult(results.get(i))) {
                case Result.Failed failed -> multiError(failed.why());
                case Result.Created created -> {
                    multiHeader(ops.get(i) == OpCode.CREATE ? OpCode.CREATE : OpCode.CREATE2);
                    created(ops.get(i), created);
                }
                case Result.Updated(Stat stat) -> {
                    multiHeader(ops.get(i));
                    writeStat(stat);
                }
                case Result.Multi _, Result.Done _, Result.Attached _ -> multiHeader(ops.get(i));
            }
        }
        multiEnd();
    }

    /** Starts the response to a read-only multi. Its parts follow, then {@link #endMulti}. */
    public int beginMulti(int xid, long zxid) {
        return begin(xid, zxid);
    }

    /** Returns the size of the response so far. */
    public int multiBytes(int start) {
        return out.size() - start;
    }

    public void endMulti(int start) {
        multiEnd();
        out.endFrame(start);
    }

    public void multiData(byte @Nullable [] data, Stat stat) {
        multiHeader(OpCode.GET_DATA);
        out.writeBuffer(data);
        writeStat(stat);
    }

    public void multiChildren(Collection<String> names) {
        multiHeader(OpCode.GET_CHILDREN);
        out.writeStrings(names);
    }

    public void multiError(ErrorCode reason) {
        multiHeader(ERROR_RESULT, false, reason.code());
        out.writeInt(reason.code());
    }

    private void writeStat(Stat stat) {
        out.writeLong(stat.czxid());
        out.writeLong(stat.mzxid());
        out.writeLong(stat.ctime());
        out.writeLong(stat.mtime());
        out.writeInt(stat.version());
        out.writeInt(stat.cversion());
        out.writeInt(stat.aversion());
        out.writeLong(stat.ephemeralOwner());
        out.writeInt(stat.dataLength());
        out.writeInt(stat.numChildren());
        out.writeLong(stat.pzxid());
    }

    private void multiHeader(OpCode op) {
        multiHeader(op.type(), false, 0);
    }

    private void multiEnd() {
        multiHeader(MULTI_END, true, -1);
    }

    private void multiHeader(int type, boolean done, int err) {
        out.writeInt(type);
        out.writeBool(done);
        out.writeInt(err);
    }
}
