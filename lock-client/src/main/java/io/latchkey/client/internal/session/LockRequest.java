package io.latchkey.client.internal.session;

import io.latchkey.client.internal.session.ZkRequest.Body;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.OpCode;
import java.util.ArrayList;
import java.util.List;

/** Latchkey's own requests for entries in the queues of locks, for servers that have agreed on them. */
public final class LockRequest {
    private static final int ONLY_IF_FREE = 1;
    private static final int RETRIED = 2;
    private static final int PLACE_BYTES_MIN = 16;

    private LockRequest() {}

    /**
     * One entry to take.
     *
     * @param queue      the node whose children are the queue
     * @param containers how many nodes at the end of that path the server may make, as containers
     * @param prefix     what the name of the entry begins with; tells the attempt, and by its end the kind
     * @param data       what the entry says of its owner
     */
    public record NewEntry(String queue, int containers, String prefix, byte[] data) {
        private void write(FieldWriter out, Chroot chroot) {
            out.writeString(chroot.toServer(queue));
            out.writeInt(containers);
            out.writeString(prefix);
            out.writeBuffer(data);
        }
    }

    /**
     * Takes an entry in each queue or in none. The answer has one for each entry; from then on the server tells what
     * becomes of them.
     *
     * @param onlyIfFree fail with {@link ResultCode#NOT_EMPTY} unless all are granted at once
     * @param retried    whether the same may have been asked for before in this session
     */
    public static ZkRequest<List<EntryStatus>> acquire(List<NewEntry> wanted, boolean onlyIfFree, boolean retried) {
        Body body = (out, chroot) -> {
            writeHead(out, onlyIfFree, retried);
            out.writeInt(wanted.size());
            wanted.forEach(entry -> entry.write(out, chroot));
        };
        return ZkRequest.ordered(OpCode.ACQUIRE, body, (in, chroot) -> {
                    List<EntryStatus> entries = entries(in, chroot);
                    if (entries.size() != wanted.size()) {
                        throw new MalformedFrameException(
                                "received " + entries.size() + " entries, expected " + wanted.size());
                    }
                    return entries;
                })
                .since(1);
    }

    /**
     * Takes permits of a semaphore, or an entry in its queue when they are not free or others wait. The answer has the
     * permits, or the entry; the server tells of the entry what becomes of it.
     *
     * @param entry      in the queue, if need be
     * @param permits    how many
     * @param initialMax how many there are if nobody has set the maximum
     * @param onlyIfFree fail with {@link ResultCode#NOT_EMPTY} instead of taking an entry
     * @param retried    whether the same may have been asked for before in this session
     */
    public static ZkRequest<List<EntryStatus>> takePermits(
            NewEntry entry, int permits, int initialMax, boolean onlyIfFree, boolean retried) {
        Body body = (out, chroot) -> {
            writeHead(out, onlyIfFree, retried);
            entry.write(out, chroot);
            out.writeInt(permits);
            out.writeInt(initialMax);
        };
        return ZkRequest.ordered(OpCode.TAKE_PERMITS, body, (in, chroot) -> {
                    List<EntryStatus> entries = entries(in, chroot);
                    if (entries.isEmpty()) {
                        throw new MalformedFrameException("the response contains neither permits nor an entry");
                    }
                    return entries;
                })
                .since(1);
    }

    private static void writeHead(FieldWriter out, boolean onlyIfFree, boolean retried) {
        out.writeInt((onlyIfFree ? ONLY_IF_FREE : 0) | (retried ? RETRIED : 0));
        out.writeOpenAcl();
    }

    /**
     * Asks for the state of entries that an earlier connection of the session has made. From then on the server tells
     * what becomes of them.
     */
    static ZkRequest<List<EntryStatus>> rejoin(List<String> paths) {
        return ZkRequest.unordered(
                        OpCode.REJOIN,
                        (out, chroot) -> out.writeStrings(
                                paths.stream().map(chroot::toServer).toList()),
                        LockRequest::entries)
                .since(1);
    }

    private static List<EntryStatus> entries(FieldReader in, Chroot chroot) {
        int count = in.readInt();
        if (count < 0 || count > in.remaining() / PLACE_BYTES_MIN) {
            throw new MalformedFrameException(count + " entries in " + in.remaining() + " bytes");
        }
        List<EntryStatus> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(EntryStatus.read(in, chroot));
        }
        return entries;
    }

    /**
     * An entry in the queue of a lock, as a server tells of it.
     *
     * @param path  of the entry
     * @param czxid of the entry, 0 when there is none
     */
    public record EntryStatus(String path, long czxid, State state) {
        /** How an entry stands. */
        public enum State {
            /** Others are before it. */
            QUEUED,
            /** It holds the lock. */
            GRANTED,
            /** It was taken away. */
            GONE,
            /** It stands as before, but kazoo uses the same queue; never part of an answer. */
            BESIDE_KAZOO
        }

        private static final State[] STATES = State.values();

        static EntryStatus read(FieldReader in, Chroot chroot) {
            String path = chroot.toClient(in.readString());
            long czxid = in.readLong();
            int state = in.readInt();
            if (state < 0 || state >= STATES.length) {
                throw new MalformedFrameException("unknown entry state " + state);
            }
            return new EntryStatus(path, czxid, STATES[state]);
        }
    }
}
