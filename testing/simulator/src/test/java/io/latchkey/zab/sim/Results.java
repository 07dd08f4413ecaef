package io.latchkey.zab.sim;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.ZNode;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The text notation for client results, which the reference model also uses. */
public final class Results {
    static final String DONE = "done";
    static final String ATTACHED = "attached";
    static final String ABSENT = "absent";
    static final String CREATED = "created ";

    private Results() {}

    static String created(String path) {
        return CREATED + path;
    }

    public static String updated(int version) {
        return "version " + version;
    }

    static String failed(ErrorCode reason) {
        return "failed " + reason;
    }

    static String of(@Nullable ZNode node) {
        if (node == null) {
            return ABSENT;
        }
        byte[] data = node.data();
        return node(node.stat().version(), node.stat().ephemeralOwner(), number(data));
    }

    public static String node(int version, long owner, long data) {
        return stat(version, owner) + data;
    }

    /** Returns the prefix of {@link #node} that an exists request reveals. */
    static String stat(int version, long owner) {
        return "version " + version + " of " + owner + ": ";
    }

    public static byte[] data(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    public static long number(byte @Nullable [] data) {
        if (data == null || (data.length < Long.BYTES && data.length != Integer.BYTES)) {
            return 0;
        }
        ByteBuffer number = ByteBuffer.wrap(data);
        return data.length >= Long.BYTES ? number.getLong() : number.getInt();
    }
}
