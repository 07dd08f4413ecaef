package io.latchkey.zab.codec;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes a {@link TxnRecord}. The first byte is the format version. */
public final class TxnFormat {
    private static final int VERSION = 1;

    /** Maximum nesting depth: a multi whose operation is extended by a create. */
    private static final int LEVELS_MAX = 3;

    private static final int NOOP = 0;
    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int SET_DATA = 3;
    private static final int SET_ACL = 4;
    private static final int MULTI = 5;
    private static final int EXTENDED = 6;
    private static final int OPEN_SESSION = 7;
    private static final int ATTACH_SESSION = 8;
    private static final int CLOSE_SESSION = 9;
    private static final int FAILED = 10;
    /** Like {@link #CLOSE_SESSION}, plus the entries that leave a tombstone. Used only if there are any. */
    private static final int CLOSE_SESSION_DELAYED = 11;

    private static final int CLOSE_CROWDED_SESSION = 12;
    /** The minimum number of changes that closing a crowded session makes. */
    private static final int CROWDED_SESSION_CHANGES = 1 << 10;

    /** Looks up the pending requests of this server's own clients. */
    public interface PendingRequestData {
        /** Returns the znode data that the request sets, or null if the request is unknown. */
        byte @Nullable [] data(int server, long number);
    }

    private TxnFormat() {}

    public static byte[] encode(TxnRecord txn) {
        return new Encoder().encode(0, txn);
    }

    static void write(BinaryWriter out, TxnRecord txn) {
        out.u8(VERSION);
        out.signed(txn.originServer());
        out.signed(txn.originNumber());
        out.fixed64(txn.sessionId());
        out.signed(txn.timeMs());
        out.fixed64(txn.digest());
        write(out, txn.txn());
    }

    /** @throws FormatException if the bytes are not a valid transaction record */
    public static TxnRecord decode(byte[] bytes) {
        return decode(bytes, 0, (server, number) -> null);
    }

    /**
     * Decodes from an offset to the end of the array, sharing data with the original request if it is still pending.
     */
    public static TxnRecord decode(byte[] bytes, int from, PendingRequestData origins) {
        BinaryReader in = new BinaryReader(bytes, from);
        in.version(VERSION);
        int originServer = in.signedInt();
        long originNumber = in.signed();
        long sessionId = in.fixed64();
        long timeMs = in.signed();
        long digest = in.fixed64();
        in.reuseIfEqual(origins.data(originServer, originNumber));
        Txn txn = read(in, LEVELS_MAX);
        in.expectEnd();
        return new TxnRecord(originServer, originNumber, sessionId, timeMs, digest, txn);
    }

    /**
     * Estimates the number of tree changes in an encoded transaction without decoding them.
     *
     * @param from the offset of the transaction
     * @throws FormatException if the bytes are not a valid transaction record
     */
    public static int estimateChanges(byte[] bytes, int from) {
        BinaryReader in = new BinaryReader(bytes, from);
        in.version(VERSION);
        in.signed();
        in.signed();
        in.fixed64();
        in.signed();
        in.fixed64();
        return estimateChanges(in, LEVELS_MAX);
    }

    private static int estimateChanges(BinaryReader in, int levels) {
        return switch (tag(in, levels)) {
            case MULTI -> in.count();
            // Write rules roughly double the number of changes.
            case EXTENDED -> 2 * estimateChanges(in, levels - 1);
            case CLOSE_SESSION, CLOSE_SESSION_DELAYED -> {
                in.fixed64();
                yield 1 + in.count();
            }
            case CLOSE_CROWDED_SESSION -> CROWDED_SESSION_CHANGES;
            default -> 1;
        };
    }

    private static void write(BinaryWriter out, Txn txn) {
        switch (txn) {
            case Txn.Create t -> {
                out.u8(CREATE);
                out.string(t.path());
                out.nullableBytes(t.data());
                out.acl(t.acl());
                out.u8(t.kind().code());
                out.fixed64(t.ephemeralOwner());
            }
            case Txn.Delete t -> {
                out.u8(DELETE);
                out.string(t.path());
            }
            case Txn.SetData t -> {
                out.u8(SET_DATA);
                out.string(t.path());
                out.nullableBytes(t.data());
                out.signed(t.version());
            }
            case Txn.SetAcl t -> {
                out.u8(SET_ACL);
                out.string(t.path());
                out.acl(t.acl());
                out.signed(t.version());
            }
            case Txn.Multi t -> {
                out.u8(MULTI);
                writeAll(out, t.ops());
            }
            case Txn.Extended t -> {
                out.u8(EXTENDED);
                write(out, t.main());
                writeAll(out, t.also());
            }
            case Txn.Noop _ -> out.u8(NOOP);
            case Txn.Failed t -> {
                out.u8(FAILED);
                EnumCodes.write(out, t.why());
                out.varint(t.ops().size());
                t.ops().forEach(code -> EnumCodes.write(out, code));
            }
            case Txn.OpenSession t -> {
                out.u8(OPEN_SESSION);
                out.fixed64(t.id());
                out.nullableBytes(t.password());
                out.signed(t.timeoutMs());
            }
            case Txn.AttachSession t -> {
                out.u8(ATTACH_SESSION);
                out.fixed64(t.id());
            }
            case Txn.CloseSession t -> {
                out.u8(t.delayed().isEmpty() ? CLOSE_SESSION : CLOSE_SESSION_DELAYED);
                out.fixed64(t.id());
                out.varint(t.ephemerals().size());
                t.ephemerals().forEach(out::string);
                out.bool(t.expired());
                if (!t.delayed().isEmpty()) {
                    writeIndexes(out, t.delayed());
                }
            }
            case Txn.CloseCrowdedSession t -> {
                out.u8(CLOSE_CROWDED_SESSION);
                out.fixed64(t.id());
                out.bool(t.expired());
                writeIndexes(out, t.delayed());
            }
        }
    }

    private static int tag(BinaryReader in, int levels) {
        if (levels == 0) {
            throw in.malformed("transactions nested too deeply");
        }
        return in.u8();
    }

    private static Txn read(BinaryReader in, int levels) {
        int tag = tag(in, levels);
        return switch (tag) {
            case NOOP -> new Txn.Noop();
            case CREATE -> new Txn.Create(in.string(), in.nullableBytes(), in.acl(), EnumCodes.kind(in), in.fixed64());
            case DELETE -> new Txn.Delete(in.string());
            case SET_DATA -> new Txn.SetData(in.string(), in.nullableBytes(), in.signedInt());
            case SET_ACL -> new Txn.SetAcl(in.string(), in.acl(), in.signedInt());
            case MULTI -> new Txn.Multi(readAll(in, levels - 1));
            case EXTENDED -> new Txn.Extended(read(in, levels - 1), readAll(in, levels - 1));
            case OPEN_SESSION -> new Txn.OpenSession(in.fixed64(), in.sessionPassword(), in.signedInt());
            case ATTACH_SESSION -> new Txn.AttachSession(in.fixed64());
            case CLOSE_SESSION -> new Txn.CloseSession(in.fixed64(), strings(in), in.bool());
            case CLOSE_SESSION_DELAYED -> new Txn.CloseSession(in.fixed64(), strings(in), in.bool(), indexes(in));
            case CLOSE_CROWDED_SESSION -> new Txn.CloseCrowdedSession(in.fixed64(), in.bool(), indexes(in));
            case FAILED -> new Txn.Failed(EnumCodes.read(in), codes(in));
            default -> throw in.malformed("unknown transaction " + tag);
        };
    }

    private static void writeAll(BinaryWriter out, List<Txn> txns) {
        out.varint(txns.size());
        txns.forEach(t -> write(out, t));
    }

    private static void writeIndexes(BinaryWriter out, List<Integer> indexes) {
        out.varint(indexes.size());
        indexes.forEach(out::signed);
    }

    private static List<Txn> readAll(BinaryReader in, int levels) {
        int count = in.count();
        List<Txn> txns = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            txns.add(read(in, levels));
        }
        return List.copyOf(txns);
    }

    private static List<String> strings(BinaryReader in) {
        int count = in.count();
        List<String> strings = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            strings.add(in.string());
        }
        return List.copyOf(strings);
    }

    private static List<Integer> indexes(BinaryReader in) {
        int count = in.count();
        List<Integer> indexes = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            indexes.add(in.signedInt());
        }
        return List.copyOf(indexes);
    }

    private static List<ErrorCode> codes(BinaryReader in) {
        int count = in.count();
        List<ErrorCode> codes = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            codes.add(EnumCodes.read(in));
        }
        return List.copyOf(codes);
    }
}
