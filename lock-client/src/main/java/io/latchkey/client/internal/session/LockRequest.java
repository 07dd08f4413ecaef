package io.latchkey.client.internal.session;

import io.latchkey.client.internal.session.ZkRequest.BodyWriter;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.protocol.OpCode;
import java.util.ArrayList;
import java.util.List;

/** Lock queue requests of Latchkey's extension, for servers that negotiated it. */
public final class LockRequest {
    private static final int ONLY_IF_FREE = 1;
    private static final int RETRIED = 2;
    private static final int ENTRY_BYTES_MIN = 16;

    private LockRequest() {}

    /**
     * An entry to create.
     *
     * @param queue the path of the queue's parent znode
     * @param containers how many trailing nodes of that path the server may create as containers
     * @param prefix the name prefix, which identifies the attempt and whose suffix gives the entry kind
     * @param data the owner description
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
     * Atomically creates an entry in each queue. The response has one status per entry, and the server pushes later
     * changes.
     *
     * @param onlyIfFree whether to fail with {@link ResultCode#NOT_EMPTY} unless all are granted immediately
     * @param retried whether the request may already have been sent in this session
     */
    public static ZkRequest<List<EntryStatus>> acquire(List<NewEntry> wanted, boolean onlyIfFree, boolean retried) {
        BodyWriter body = (out, chroot) -> {
            writeHeader(out, onlyIfFree, retried);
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
                .requiringExtension();
    }

    /**
     * Takes semaphore permits, or creates a queue entry if they are unavailable or other clients are waiting. The
     * response contains the permits or the entry, whose status the server then pushes.
     *
     * @param entry the queue entry to create if necessary
     * @param permits the number of permits
     * @param initialMax the limit if none has been set
     * @param onlyIfFree whether to fail with {@link ResultCode#NOT_EMPTY} instead of queuing
     * @param retried whether the request may already have been sent in this session
     */
    public static ZkRequest<List<EntryStatus>> takePermits(
            NewEntry entry, int permits, int initialMax, boolean onlyIfFree, boolean retried) {
        BodyWriter body = (out, chroot) -> {
            writeHeader(out, onlyIfFree, retried);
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
                .requiringExtension();
    }

    /** Starts or changes the minimum hold of a granted entry or its tombstone. Idempotent. */
    public static ZkRequest<Boolean> setMinHold(String path, MinHoldRequest wanted) {
        BodyWriter body = (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            out.writeInt(1); // One ACL entry.
            out.writeInt(0); // No permissions.
            out.writeString(MinHoldRequest.SCHEME);
            out.writeString(wanted.id());
            out.writeInt(-1); // Any version.
        };
        return ZkRequest.ordered(OpCode.SET_ACL, body, ZkRequest.DONE).requiringExtension();
    }

    private static void writeHeader(FieldWriter out, boolean onlyIfFree, boolean retried) {
        out.writeInt((onlyIfFree ? ONLY_IF_FREE : 0) | (retried ? RETRIED : 0));
        out.writeOpenAcl();
    }

    /**
     * Requests the status of entries created on an earlier connection of the session, and resumes status pushes for
     * them.
     */
    static ZkRequest<List<EntryStatus>> rejoin(List<String> paths) {
        return ZkRequest.unordered(
                        OpCode.REJOIN,
                        (out, chroot) -> out.writeStrings(
                                paths.stream().map(chroot::toServer).toList()),
                        LockRequest::entries)
                .requiringExtension();
    }

    /**
     * Lists the session's ephemeral znodes whose paths have this prefix, which requires no permission. Not sent to
     * ZooKeeper, which closes the connection before version 3.6.
     */
    public static ZkRequest<List<String>> ownedPaths(String prefix) {
        return ZkRequest.unordered(
                        OpCode.GET_EPHEMERALS,
                        (out, chroot) -> out.writeString(chroot.toServer(prefix)),
                        (in, chroot) ->
                                in.readStrings().stream().map(chroot::toClient).toList())
                .requiringExtension();
    }

    private static List<EntryStatus> entries(FieldReader in, Chroot chroot) {
        int count = in.readInt();
        if (count < 0 || count > in.remaining() / ENTRY_BYTES_MIN) {
            throw new MalformedFrameException(count + " entries in " + in.remaining() + " bytes");
        }
        List<EntryStatus> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(EntryStatus.read(in, chroot));
        }
        return entries;
    }
}
