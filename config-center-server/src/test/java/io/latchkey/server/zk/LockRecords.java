package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.InputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;

/** Encodes and decodes Latchkey's extension requests and responses, independently of the server's codecs. */
final class LockRecords {
    static final int ONLY_IF_FREE = 1;
    static final int RETRIED = 2;
    static final int QUEUED = 0;
    static final int GRANTED = 1;
    static final int GONE = 2;
    static final int PUSH_XID = -16;

    private LockRecords() {}

    record Entry(String path, long czxid, int state) {}

    record NewEntry(String queue, int containers, String prefix) {}

    private interface Writer {
        void write(OutputArchive out) throws IOException;
    }

    private record Written(Writer writer) implements Record {
        @Override
        public void serialize(OutputArchive out, String tag) throws IOException {
            writer.write(out);
        }

        @Override
        public void deserialize(InputArchive in, String tag) {
            throw new UnsupportedOperationException("a request is only written");
        }
    }

    static Record acquire(int flags, NewEntry... entries) {
        return new Written(out -> {
            out.writeInt(flags, "flags");
            out.writeInt(1, "acl");
            ZooDefs.Ids.OPEN_ACL_UNSAFE.get(0).serialize(out, "acl");
            out.writeInt(entries.length, "entries");
            for (NewEntry entry : entries) {
                out.writeString(entry.queue(), "queue");
                out.writeInt(entry.containers(), "containers");
                out.writeString(entry.prefix(), "prefix");
                out.writeBuffer("me".getBytes(StandardCharsets.UTF_8), "data");
            }
        });
    }

    /** Requests one permit of a semaphore. */
    static Record takePermits(String queue, String prefix) {
        return new Written(out -> {
            out.writeInt(0, "flags");
            out.writeInt(1, "acl");
            ZooDefs.Ids.OPEN_ACL_UNSAFE.get(0).serialize(out, "acl");
            out.writeString(queue, "queue");
            out.writeInt(1, "containers");
            out.writeString(prefix, "prefix");
            out.writeBuffer(new byte[0], "data");
            out.writeInt(1, "count");
            out.writeInt(1, "initialMax");
        });
    }

    /** A write with an author and a comment. */
    static Record noted(OpCode op, Record write) {
        return new Written(out -> {
            out.writeString("me", "author");
            out.writeString("why", "comment");
            out.writeInt(op.type(), "type");
            write.serialize(out, "write");
        });
    }

    /** Subscribes to keys; see {@code SubscribeRequest} in the lock client. */
    static Record follow(int id, String path, long held, String application) {
        return follow(id, path, held, application, "");
    }

    static Record follow(int id, String path, long held, String application, String cursor) {
        return new Written(out -> {
            followWithoutCursor(id, path, held, application).serialize(out, "follow");
            out.writeString(cursor, "cursor");
        });
    }

    static Record followWithoutCursor(int id, String path, long held, String application) {
        return new Written(out -> {
            out.writeInt(id, "id");
            out.writeString(path, "path");
            out.writeLong(held, "held");
            out.writeLong(7, "client");
            out.writeString(application, "application");
            out.writeString(application + "-1", "instance");
            out.writeInt(0, "labels");
            out.writeBool(false, "reload");
            out.writeInt(0, "heldKeys");
        });
    }

    static Record unfollow(int id) {
        return new Written(out -> out.writeInt(id, "id"));
    }

    static Record taken(int id, long zxid) {
        return new Written(out -> {
            out.writeInt(id, "id");
            out.writeLong(zxid, "zxid");
            out.writeInt(0, "refused");
        });
    }

    static Record rejoin(String... paths) {
        return new Written(out -> {
            out.writeInt(paths.length, "paths");
            for (String path : paths) {
                out.writeString(path, "path");
            }
        });
    }

    static List<Entry> entries(RawClient.Reply reply) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(reply.body()))) {
            List<Entry> entries = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                entries.add(entry(in));
            }
            if (in.available() > 0) {
                throw new AssertionError(in.available() + " trailing bytes");
            }
            return entries;
        } catch (IOException e) {
            throw new AssertionError("no entries in " + reply, e);
        }
    }

    static Entry pushed(RawClient.Reply push) {
        if (push.xid() != PUSH_XID || push.err() != 0) {
            throw new AssertionError("expected a push: " + push);
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(push.body()))) {
            return entry(in);
        } catch (IOException e) {
            throw new AssertionError("no entry in " + push, e);
        }
    }

    private static Entry entry(DataInputStream in) throws IOException {
        byte[] path = new byte[in.readInt()];
        in.readFully(path);
        return new Entry(new String(path, StandardCharsets.UTF_8), in.readLong(), in.readInt());
    }
}
