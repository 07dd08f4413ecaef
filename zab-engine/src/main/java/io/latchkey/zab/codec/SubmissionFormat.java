package io.latchkey.zab.codec;

import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes a {@link Submission} that a follower forwards to the leader. */
public final class SubmissionFormat {
    private static final int VERSION = 1;

    /** Maximum nesting depth: a multi and its operations. */
    private static final int LEVELS_MAX = 2;

    /** A caller's metadata is encoded after its ids and like them, with this prefix and the name as the scheme. */
    private static final String METADATA_PREFIX = "latchkey-";

    /** The only scheme with the prefix that is an identity. */
    private static final String TOKEN_SCHEME = "latchkey-token";

    private static final int SYNC = 0;
    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int SET_DATA = 3;
    private static final int SET_ACL = 4;
    private static final int CHECK = 5;
    private static final int MULTI = 6;
    private static final int REFUSED = 7;
    private static final int OPEN_SESSION = 8;
    private static final int ATTACH_SESSION = 9;
    private static final int CLOSE_SESSION = 10;
    private static final int EXPIRE_SESSION = 11;
    private static final int REAP_CONTAINER = 12;
    private static final int RECONFIGURE = 13;
    private static final int TRANSFER_LEADERSHIP = 14;
    private static final int ACQUIRE = 15;
    private static final int TAKE_PERMITS = 16;

    private SubmissionFormat() {}

    public static byte[] encode(Submission submission) {
        return new Encoder().encode(0, submission);
    }

    static void write(BinaryWriter out, Submission submission) {
        out.u8(VERSION);
        out.fixed64(submission.sessionId());
        out.signed(submission.attachment());
        writeCaller(out, submission.caller());
        Note note = submission.note();
        out.bool(note != null);
        if (note != null) {
            out.string(note.author());
            out.string(note.comment());
            out.signed(note.restores());
        }
        write(out, submission.request());
    }

    /** @throws FormatException if the bytes are not a valid submission */
    public static Submission decode(byte[] bytes) {
        return decode(bytes, 0);
    }

    /** @param from the offset of the submission, which extends to the end of the array */
    public static Submission decode(byte[] bytes, int from) {
        BinaryReader in = new BinaryReader(bytes, from);
        in.version(VERSION);
        long sessionId = in.fixed64();
        long attachment = in.signed();
        Caller caller = readCaller(in);
        @Nullable Note note = in.bool() ? new Note(in.string(), in.string(), in.signedInt()) : null;
        Request request = read(in, LEVELS_MAX);
        in.expectEnd();
        return new Submission(sessionId, attachment, caller, note, request);
    }

    private static void writeCaller(BinaryWriter out, Caller caller) {
        out.bool(caller.trusted());
        out.varint(caller.ids().size() + caller.metadata().size());
        for (Id id : caller.ids()) {
            if (isMetadata(id.scheme())) {
                throw new IllegalArgumentException("the scheme " + id.scheme() + " would be decoded as metadata");
            }
            out.string(id.scheme());
            out.string(id.id());
        }
        for (Caller.Metadata entry : caller.metadata()) {
            String scheme = METADATA_PREFIX + entry.name();
            if (!isMetadata(scheme)) {
                throw new IllegalArgumentException("the metadata " + entry.name() + " would be decoded as an identity");
            }
            out.string(scheme);
            out.string(entry.value());
        }
    }

    private static Caller readCaller(BinaryReader in) {
        boolean trusted = in.bool();
        int count = in.count();
        List<Id> ids = new ArrayList<>(Math.min(count, 16));
        List<Caller.Metadata> metadata = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String scheme = in.string();
            if (isMetadata(scheme)) {
                metadata.add(new Caller.Metadata(scheme.substring(METADATA_PREFIX.length()), in.string()));
            } else {
                ids.add(new Id(scheme, in.string()));
            }
        }
        return new Caller(List.copyOf(ids), trusted, List.copyOf(metadata));
    }

    private static boolean isMetadata(String scheme) {
        return scheme.startsWith(METADATA_PREFIX) && !scheme.equals(TOKEN_SCHEME);
    }

    private static void write(BinaryWriter out, Request request) {
        switch (request) {
            case Request.Create r -> {
                out.u8(CREATE);
                out.string(r.path());
                out.nullableBytes(r.data());
                out.acl(r.acl());
                out.u8(r.mode().flags());
            }
            case Request.Delete r -> {
                out.u8(DELETE);
                out.string(r.path());
                out.signed(r.version());
            }
            case Request.SetData r -> {
                out.u8(SET_DATA);
                out.string(r.path());
                out.nullableBytes(r.data());
                out.signed(r.version());
            }
            case Request.SetAcl r -> {
                out.u8(SET_ACL);
                out.string(r.path());
                out.acl(r.acl());
                out.signed(r.version());
            }
            case Request.Check r -> {
                out.u8(CHECK);
                out.string(r.path());
                out.signed(r.version());
            }
            case Request.Multi r -> {
                out.u8(MULTI);
                out.varint(r.ops().size());
                r.ops().forEach(op -> write(out, op));
            }
            case Request.Sync _ -> out.u8(SYNC);
            case Request.Refused r -> {
                out.u8(REFUSED);
                EnumCodes.write(out, r.why());
            }
            case Request.OpenSession r -> {
                out.u8(OPEN_SESSION);
                out.fixed64(r.id());
                out.nullableBytes(r.password());
                out.signed(r.timeoutMs());
            }
            case Request.AttachSession r -> {
                out.u8(ATTACH_SESSION);
                out.fixed64(r.id());
                out.nullableBytes(r.password());
            }
            case Request.CloseSession r -> {
                out.u8(CLOSE_SESSION);
                out.fixed64(r.id());
            }
            case Request.ExpireSession r -> {
                out.u8(EXPIRE_SESSION);
                out.fixed64(r.id());
            }
            case Request.ReapContainer r -> {
                out.u8(REAP_CONTAINER);
                out.string(r.path());
            }
            case Request.Reconfigure r -> {
                out.u8(RECONFIGURE);
                out.nullableBytes(r.members());
                out.signed(r.fromZxid());
            }
            case Request.TransferLeadership r -> {
                out.u8(TRANSFER_LEADERSHIP);
                out.signed(r.successor());
            }
            case Request.Acquire r -> {
                out.u8(ACQUIRE);
                out.varint(r.entries().size());
                r.entries().forEach(entry -> writeEntry(out, entry));
                out.acl(r.acl());
                out.bool(r.onlyIfFree());
                out.bool(r.retried());
            }
            case Request.TakePermits r -> {
                out.u8(TAKE_PERMITS);
                writeEntry(out, r.entry());
                out.signed(r.count());
                out.signed(r.initialMax());
                out.acl(r.acl());
                out.bool(r.onlyIfFree());
                out.bool(r.retried());
            }
            case Request.StoreMembers _ -> throw new IllegalArgumentException("cannot encode " + request.getClass());
        }
    }

    private static void writeEntry(BinaryWriter out, Request.NewEntry entry) {
        out.string(entry.queue());
        out.signed(entry.containers());
        out.string(entry.prefix());
        out.nullableBytes(entry.data());
    }

    private static List<Request.NewEntry> entries(BinaryReader in) {
        int count = in.count();
        List<Request.NewEntry> entries = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            entries.add(entry(in));
        }
        return List.copyOf(entries);
    }

    private static Request.NewEntry entry(BinaryReader in) {
        return new Request.NewEntry(in.string(), in.signedInt(), in.string(), in.nullableBytes());
    }

    private static Request read(BinaryReader in, int levels) {
        int tag = in.u8();
        return switch (tag) {
            case SYNC -> new Request.Sync();
            case CREATE -> new Request.Create(in.string(), in.nullableBytes(), in.acl(), EnumCodes.mode(in));
            case DELETE -> new Request.Delete(in.string(), in.signedInt());
            case SET_DATA -> new Request.SetData(in.string(), in.nullableBytes(), in.signedInt());
            case SET_ACL -> new Request.SetAcl(in.string(), in.acl(), in.signedInt());
            case CHECK -> new Request.Check(in.string(), in.signedInt());
            case MULTI -> new Request.Multi(ops(in, levels - 1));
            case REFUSED -> new Request.Refused(EnumCodes.read(in));
            case OPEN_SESSION -> new Request.OpenSession(in.fixed64(), in.bytes(), in.signedInt());
            case ATTACH_SESSION -> new Request.AttachSession(in.fixed64(), in.bytes());
            case CLOSE_SESSION -> new Request.CloseSession(in.fixed64());
            case EXPIRE_SESSION -> new Request.ExpireSession(in.fixed64());
            case REAP_CONTAINER -> new Request.ReapContainer(in.string());
            case RECONFIGURE -> new Request.Reconfigure(in.bytes(), in.signed());
            case ACQUIRE -> new Request.Acquire(entries(in), in.acl(), in.bool(), in.bool());
            case TAKE_PERMITS ->
                new Request.TakePermits(entry(in), in.signedInt(), in.signedInt(), in.acl(), in.bool(), in.bool());
            case TRANSFER_LEADERSHIP -> new Request.TransferLeadership(in.signedInt());
            default -> throw in.malformed("unknown request " + tag);
        };
    }

    private static List<Request> ops(BinaryReader in, int levels) {
        if (levels == 0) {
            throw in.malformed("nested multi request");
        }
        int count = in.count();
        List<Request> ops = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            ops.add(read(in, levels));
        }
        return List.copyOf(ops);
    }
}
