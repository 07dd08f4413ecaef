package io.latchkey.client.internal.session;

import io.latchkey.client.internal.session.ZkRequest.Body;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import java.util.List;
import java.util.Map;

/** Requests of those who follow keys of the configuration, for servers that push them. */
public final class SubscribeRequest {
    private SubscribeRequest() {}

    private static ZkRequest<Boolean> of(OpCode op, Body body) {
        return ZkRequest.unordered(op, body, ZkRequest.DONE).since(ProtocolExtension.PUSHED);
    }

    /**
     * Who follows.
     *
     * @param client the same on all connections, and in all sessions, of one client
     * @param application what the people who look at the servers should see of this client
     * @param instance of the application
     */
    public record Who(long client, String application, String instance, Map<String, String> labels) {}

    /**
     * Follows the keys below a path.
     *
     * @param held zxid up to which this client has everything; -1 if it has nothing
     */
    public static ZkRequest<Boolean> follow(int id, String path, long held, Who who) {
        return of(OpCode.FOLLOW, (out, chroot) -> {
            out.writeInt(id);
            out.writeString(chroot.toServer(path));
            out.writeLong(held);
            out.writeLong(who.client());
            out.writeString(who.application());
            out.writeString(who.instance());
            out.writeInt(who.labels().size());
            who.labels().forEach((name, value) -> {
                out.writeString(name);
                out.writeString(value);
            });
        });
    }

    /** Ends it. */
    public static ZkRequest<Boolean> unfollow(int id) {
        return of(OpCode.UNFOLLOW, (out, chroot) -> out.writeInt(id));
    }

    /**
     * A value that the application can't use.
     *
     * @param key relative to its namespace
     */
    public record Refused(String key, int version, String reason) {}

    /**
     * Says what has become of the values.
     *
     * @param zxid    up to which the application has taken everything
     * @param refused but for these
     */
    public static ZkRequest<Boolean> taken(int id, long zxid, List<Refused> refused) {
        return of(OpCode.TAKEN, (out, chroot) -> {
            out.writeInt(id);
            out.writeLong(zxid);
            out.writeInt(refused.size());
            for (Refused each : refused) {
                out.writeString(each.key());
                out.writeInt(each.version());
                out.writeString(each.reason());
            }
        });
    }
}
