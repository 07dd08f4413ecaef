package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.BinaryReader;
import io.latchkey.zab.codec.BinaryWriter;
import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.QuorumFormat;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Vote;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes peer frames: {@code byte version, byte kind, int crc32c of all the rest, body}. TCP's checksum
 * occasionally misses corruption, and the journal would store a corrupt proposal with a valid checksum.
 */
public final class PeerCodec {
    static final int VERSION = 2;

    private static final int HEADER_BYTES = 6;
    /** The header size of a frame with one proposal. */
    public static final int PROPOSED_HEADER_BYTES = HEADER_BYTES + 8;
    /** The header size of a forwarded submission, which is the largest of any frame. */
    public static final int FORWARDED_HEADER_BYTES = HEADER_BYTES + 24;

    static final int NOTIFICATION = 1;
    static final int FOLLOWER_INFO = 2;
    static final int LEADER_INFO = 3;
    static final int ACK_EPOCH = 4;
    static final int TRUNC = 5;
    static final int NEW_LEADER = 6;
    static final int UP_TO_DATE = 7;
    static final int ACK = 8;
    static final int COMMIT = 9;
    static final int ABDICATE = 10;
    static final int PING = 11;
    static final int FOLLOWER_SESSION = 12;
    public static final int PROPOSED = 13;
    public static final int SNAPSHOT_START = 14;
    public static final int SNAPSHOT_CHUNK = 15;
    public static final int SNAPSHOT_END = 16;
    public static final int SNAPSHOT_CREDIT = 17;
    public static final int FORWARDED = 18;
    static final int TOUCHED = 19;
    static final int RECONFIGURED = 20;
    public static final int SYNC_REQUEST = 21;
    static final int SYNC_RESPONSE = 22;
    public static final int FETCH_PROPOSALS_REQUEST = 23;
    static final int FETCH_PROPOSALS_RESPONSE = 24;
    static final int IDLE = 25;
    static final int COMMIT_IF_DURABLE = 26;
    public static final int IDENTITY = 27;
    public static final int SNAPSHOT_RESUME = 40;
    static final int SNAPSHOT_TAIL = 41;
    static final int SNAPSHOT_ACK = 42;

    /** Avoids allocation, since almost all frames consist only of numbers. */
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private PeerCodec() {}

    /** Builds a frame from {@code body}. */
    static byte[] frame(int kind, BinaryWriter body) {
        byte[] frame = new byte[HEADER_BYTES + body.size()];
        System.arraycopy(body.array(), 0, frame, HEADER_BYTES, body.size());
        return seal(kind, frame);
    }

    /** Builds a frame that contains only numbers. */
    public static byte[] numbers(int kind, long... numbers) {
        byte[] frame = new byte[HEADER_BYTES + 8 * numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            LONG.set(frame, HEADER_BYTES + 8 * i, numbers[i]);
        }
        return seal(kind, frame);
    }

    /**
     * Returns the frame of a proposal, reusing its own array if that has space for the header. The array may already be
     * in flight to another peer, in which case the same header is rewritten.
     */
    public static byte[] proposed(Proposal proposal) {
        QuorumConfig config = proposal.config();
        if (config != null) {
            return reconfigured(proposal, QuorumFormat.encode(config));
        }
        byte[] frame = proposal.bytes();
        if (proposal.offset() != PROPOSED_HEADER_BYTES) {
            frame = new byte[PROPOSED_HEADER_BYTES + proposal.txnBytes()];
            System.arraycopy(proposal.bytes(), proposal.offset(), frame, PROPOSED_HEADER_BYTES, proposal.txnBytes());
        }
        LONG.set(frame, HEADER_BYTES, proposal.zxid());
        return seal(PROPOSED, frame);
    }

    private static byte[] reconfigured(Proposal proposal, byte[] config) {
        BinaryWriter out = new BinaryWriter();
        out.signed(proposal.zxid());
        out.nullableBytes(config);
        out.nullableBytes(proposal.txn());
        return frame(RECONFIGURED, out);
    }

    private static Proposal reconfigured(BinaryReader in) {
        long zxid = in.signed();
        QuorumConfig config = QuorumFormat.decode(in.bytes());
        byte[] txn = in.bytes();
        in.expectEnd();
        return new Proposal(zxid, txn, config);
    }

    public static byte[] chunk(byte[] chunk) {
        byte[] frame = new byte[HEADER_BYTES + chunk.length];
        System.arraycopy(chunk, 0, frame, HEADER_BYTES, chunk.length);
        return seal(SNAPSHOT_CHUNK, frame);
    }

    static byte[] snapshotTail(List<Proposal> proposals) {
        BinaryWriter out = new BinaryWriter();
        out.varint(proposals.size());
        for (Proposal proposal : proposals) {
            out.fixed64(proposal.zxid());
            out.nullableBytes(proposal.txn());
        }
        return frame(SNAPSHOT_TAIL, out);
    }

    private static List<Proposal> snapshotTail(BinaryReader in) {
        int count = in.count();
        List<Proposal> proposals = new ArrayList<>(Math.min(count, 1_024));
        for (int i = 0; i < count; i++) {
            proposals.add(new Proposal(in.fixed64(), in.bytes()));
        }
        in.expectEnd();
        return List.copyOf(proposals);
    }

    public static byte[] fetchProposalsResponse(PeerFrame.FetchProposalsResponse response) {
        BinaryWriter out = new BinaryWriter();
        out.fixed64(response.to());
        out.bool(response.serves());
        out.varint(response.proposals().size());
        for (Proposal proposal : response.proposals()) {
            QuorumConfig config = proposal.config();
            out.fixed64(proposal.zxid());
            out.nullableBytes(config == null ? null : QuorumFormat.encode(config));
            out.nullableBytes(proposal.txn());
        }
        return frame(FETCH_PROPOSALS_RESPONSE, out);
    }

    private static PeerFrame.FetchProposalsResponse fetchProposalsResponse(BinaryReader in) {
        long to = in.fixed64();
        boolean serves = in.bool();
        int count = in.count();
        List<Proposal> proposals = new ArrayList<>(Math.min(count, 1_024));
        for (int i = 0; i < count; i++) {
            long zxid = in.fixed64();
            byte[] config = in.nullableBytes();
            proposals.add(new Proposal(zxid, in.bytes(), config == null ? null : QuorumFormat.decode(config)));
        }
        in.expectEnd();
        return new PeerFrame.FetchProposalsResponse(to, serves, List.copyOf(proposals));
    }

    private static PeerFrame.SnapshotStart snapshotStart(long[] n) {
        return new PeerFrame.SnapshotStart(n[0], n[1], n[2], n[3], n[4]);
    }

    /** Fills in the header of a frame that already contains the submission. */
    public static byte[] forwarded(PeerFrame.Forwarded f) {
        LONG.set(f.frame(), HEADER_BYTES, f.epoch());
        LONG.set(f.frame(), HEADER_BYTES + 8, f.startId());
        LONG.set(f.frame(), HEADER_BYTES + 16, f.number());
        return seal(FORWARDED, f.frame());
    }

    private static byte[] seal(int kind, byte[] frame) {
        frame[0] = VERSION;
        frame[1] = (byte) kind;
        INT.set(frame, 2, checksum(frame));
        return frame;
    }

    private static int checksum(byte[] frame) {
        CRC32C crc = new CRC32C();
        crc.update(frame, 0, 2);
        crc.update(frame, HEADER_BYTES, frame.length - HEADER_BYTES);
        return (int) crc.getValue();
    }

    /** @throws FormatException if the bytes are not a valid frame */
    public static PeerFrame decode(byte[] frame) {
        verify(frame);
        return decodeBody(frame[1], frame);
    }

    /**
     * Returns the content of a frame that {@link #numbers(int, long...)} built, or null if it is of another kind.
     *
     * @throws FormatException if it is of that kind, but not valid
     */
    public static long @Nullable [] numbersOf(int kind, byte[] frame) {
        if (frame.length < HEADER_BYTES || frame[1] != kind) {
            return null;
        }
        verify(frame);
        return numbers(frame);
    }

    private static void verify(byte[] frame) {
        if (frame.length < HEADER_BYTES) {
            throw new FormatException("a frame of " + frame.length + " bytes is too short");
        }
        if (frame[0] != VERSION) {
            throw new FormatException("unsupported frame version " + frame[0] + ", expected " + VERSION);
        }
        if ((int) INT.get(frame, 2) != checksum(frame)) {
            throw new FormatException("checksum mismatch in a frame of " + frame.length + " bytes");
        }
    }

    private static PeerFrame decodeBody(int kind, byte[] frame) {
        return switch (kind) {
            case PROPOSED -> new PeerFrame.Proposed(new Proposal(number(frame, 0), frame, PROPOSED_HEADER_BYTES, null));
            case RECONFIGURED -> new PeerFrame.Proposed(reconfigured(new BinaryReader(rest(frame, 0))));
            case FORWARDED -> new PeerFrame.Forwarded(number(frame, 0), number(frame, 8), number(frame, 16), frame);
            case SNAPSHOT_CHUNK -> new PeerFrame.SnapshotChunk(rest(frame, 0));
            case TOUCHED -> new PeerFrame.Touched(numbers(frame));
            case SYNC_REQUEST -> new PeerFrame.SyncRequest(firstNumber(frame, 2), number(frame, 8));
            case SYNC_RESPONSE -> new PeerFrame.SyncResponse(firstNumber(frame, 2), number(frame, 8));
            case FETCH_PROPOSALS_REQUEST ->
                new PeerFrame.FetchProposalsRequest(firstNumber(frame, 2), number(frame, 8));
            case FETCH_PROPOSALS_RESPONSE -> fetchProposalsResponse(new BinaryReader(rest(frame, 0)));
            case COMMIT_IF_DURABLE ->
                new PeerFrame.CoreMessage(new Message.CommitIfDurable(firstNumber(frame, 2), number(frame, 8)));
            case IDLE -> new PeerFrame.Idle(flag(frame));
            case FOLLOWER_SESSION -> new PeerFrame.FollowerSession(firstNumber(frame, 1));
            case SNAPSHOT_START -> snapshotStart(numbers(frame, 5));
            case SNAPSHOT_RESUME -> new PeerFrame.SnapshotResume(firstNumber(frame, 2), number(frame, 8));
            case SNAPSHOT_TAIL -> new PeerFrame.SnapshotTail(snapshotTail(new BinaryReader(rest(frame, 0))));
            case SNAPSHOT_ACK -> new PeerFrame.SnapshotAck(firstNumber(frame, 1));
            case SNAPSHOT_END -> new PeerFrame.SnapshotEnd(firstNumber(frame, 1));
            case SNAPSHOT_CREDIT -> new PeerFrame.SnapshotCredit(chunks(frame));
            case NOTIFICATION -> new PeerFrame.CoreMessage(notification(new BinaryReader(rest(frame, 0))));
            case ACK_EPOCH -> new PeerFrame.CoreMessage(ackEpoch(new BinaryReader(rest(frame, 0))));
            default -> new PeerFrame.CoreMessage(plainMessage(kind, frame));
        };
    }

    private static Message plainMessage(int kind, byte[] frame) {
        if (kind == FOLLOWER_INFO) {
            long[] n = numbers(frame, 3);
            return new Message.FollowerInfo(n[0], n[1], n[2]);
        }
        if (kind < LEADER_INFO || kind > PING) {
            throw new FormatException("unknown frame kind " + kind);
        }
        long followerSession = firstNumber(frame, 2);
        long second = number(frame, 8);
        return switch (kind) {
            case ABDICATE -> new Message.Abdicate(followerSession, serverId(second));
            case PING -> new Message.Ping(followerSession, second);
            case LEADER_INFO -> new Message.LeaderInfo(followerSession, second);
            case TRUNC -> new Message.Trunc(followerSession, second);
            case NEW_LEADER -> new Message.NewLeader(followerSession, second);
            case UP_TO_DATE -> new Message.UpToDate(followerSession, second);
            case ACK -> new Message.Ack(followerSession, second);
            default -> new Message.Commit(followerSession, second);
        };
    }

    static BinaryWriter write(Message.Notification m) {
        BinaryWriter out = new BinaryWriter();
        out.signed(m.round());
        out.signed(m.vote().currentEpoch());
        out.signed(m.vote().lastZxid());
        out.signed(m.vote().server());
        out.u8(code(m.role()));
        out.signed(m.disk());
        out.signed(m.acceptedEpoch());
        return out;
    }

    public static byte[] notificationFrame(Message.Notification m) {
        return frame(NOTIFICATION, write(m));
    }

    private static Message.Notification notification(BinaryReader in) {
        long round = in.signed();
        Vote vote = new Vote(in.signed(), in.signed(), in.signedInt());
        Role role = role(in);
        long disk = in.signed();
        long acceptedEpoch = in.signed();
        in.expectEnd();
        return new Message.Notification(round, vote, role, disk, acceptedEpoch);
    }

    /** Validates a server id, which may be {@link Message.Abdicate#NO_SUCCESSOR}. */
    private static int serverId(long number) {
        if (number < Message.Abdicate.NO_SUCCESSOR || number > Member.ID_MAX) {
            throw new FormatException("invalid server ID " + number);
        }
        return (int) number;
    }

    private static int code(Role role) {
        return switch (role) {
            case LOOKING -> 0;
            case FOLLOWING -> 1;
            case LEADING -> 2;
        };
    }

    private static Role role(BinaryReader in) {
        int code = in.u8();
        return switch (code) {
            case 0 -> Role.LOOKING;
            case 1 -> Role.FOLLOWING;
            case 2 -> Role.LEADING;
            default -> throw in.malformed("unknown role " + code);
        };
    }

    static BinaryWriter write(Message.AckEpoch m) {
        BinaryWriter out = new BinaryWriter();
        out.signed(m.followerSession());
        out.signed(m.currentEpoch());
        out.varint(m.epochEnds().size());
        m.epochEnds().forEach(out::signed);
        out.signed(m.committed());
        out.bool(m.promised());
        return out;
    }

    private static Message.AckEpoch ackEpoch(BinaryReader in) {
        long followerSession = in.signed();
        long currentEpoch = in.signed();
        int count = in.count();
        List<Long> epochEnds = new ArrayList<>(Math.min(count, 16));
        for (int i = 0; i < count; i++) {
            epochEnds.add(in.signed());
        }
        long committed = in.signed();
        boolean promised = in.bool();
        in.expectEnd();
        return new Message.AckEpoch(followerSession, currentEpoch, List.copyOf(epochEnds), committed, promised);
    }

    private static long number(byte[] frame, int at) {
        if (frame.length < HEADER_BYTES + at + 8) {
            throw new FormatException("a frame of " + frame.length + " bytes is truncated");
        }
        return (long) LONG.get(frame, HEADER_BYTES + at);
    }

    private static byte[] rest(byte[] frame, int at) {
        return Arrays.copyOfRange(frame, HEADER_BYTES + at, frame.length);
    }

    private static long[] numbers(byte[] frame) {
        if ((frame.length - HEADER_BYTES) % 8 != 0) {
            throw new FormatException("a frame of " + frame.length + " bytes is not a list of numbers");
        }
        long[] numbers = new long[(frame.length - HEADER_BYTES) / 8];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = number(frame, 8 * i);
        }
        return numbers;
    }

    private static long[] numbers(byte[] frame, int count) {
        checkNumbers(frame, count);
        return numbers(frame);
    }

    /** Returns the first number of a frame that has {@code count} numbers. */
    private static long firstNumber(byte[] frame, int count) {
        checkNumbers(frame, count);
        return number(frame, 0);
    }

    private static void checkNumbers(byte[] frame, int count) {
        if (frame.length != HEADER_BYTES + 8 * count) {
            throw new FormatException("a frame of " + frame.length + " bytes is not a list of " + count + " numbers");
        }
    }

    private static boolean flag(byte[] frame) {
        long flag = firstNumber(frame, 1);
        if (flag != 0 && flag != 1) {
            throw new FormatException("invalid boolean " + flag);
        }
        return flag == 1;
    }

    private static int chunks(byte[] frame) {
        long chunks = firstNumber(frame, 1);
        if (chunks < 1 || chunks > Integer.MAX_VALUE) {
            throw new FormatException("invalid chunk count " + chunks);
        }
        return (int) chunks;
    }
}
