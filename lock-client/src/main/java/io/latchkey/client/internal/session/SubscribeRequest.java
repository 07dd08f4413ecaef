package io.latchkey.client.internal.session;

import io.latchkey.client.internal.session.ZkRequest.BodyWriter;
import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.OpCode;
import java.util.List;
import java.util.Map;

/** Subscription requests for servers that push configuration keys. */
public final class SubscribeRequest {
    private SubscribeRequest() {}

    private static ZkRequest<Boolean> of(OpCode op, BodyWriter body) {
        return ZkRequest.unordered(op, body, ZkRequest.DONE).requiringExtension();
    }

    /**
     * The subscriber's identity.
     *
     * @param client an id that is stable across the client's connections and sessions
     * @param application the application name shown to operators
     * @param instance the instance of the application
     */
    public record SubscriberIdentity(long client, String application, String instance, Map<String, String> labels) {}

    /**
     * Subscribes to the keys under a path.
     *
     * @param held the zxid up to which the client has everything, or -1 if it has nothing
     * @param reload whether the server must send all values unless it can verify where they came from
     * @param heldKeys keys of the namespace that the server may omit only if they were deleted
     * @param cursor the cursor of the last push, or empty to request all values
     */
    public static ZkRequest<Boolean> subscribe(
            int id,
            String path,
            long held,
            SubscriberIdentity identity,
            boolean reload,
            List<String> heldKeys,
            String cursor) {
        return of(OpCode.FOLLOW, (out, chroot) -> {
            out.writeInt(id);
            out.writeString(chroot.toServer(path));
            out.writeLong(held);
            out.writeLong(identity.client());
            out.writeString(identity.application());
            out.writeString(identity.instance());
            out.writeInt(identity.labels().size());
            identity.labels().forEach((name, value) -> {
                out.writeString(name);
                out.writeString(value);
            });
            out.writeBool(reload);
            out.writeInt(heldKeys.size());
            heldKeys.forEach(out::writeString);
            out.writeString(cursor);
        });
    }

    /** Ends a subscription. */
    public static ZkRequest<Boolean> unsubscribe(int id) {
        return of(OpCode.UNFOLLOW, (out, chroot) -> out.writeInt(id));
    }

    /**
     * Acknowledges delivery.
     *
     * @param zxid the zxid up to which the application has applied everything
     * @param refused the values that it has not applied
     */
    public static ZkRequest<Boolean> acknowledge(int id, long zxid, List<DeliveryRemark> refused) {
        return of(OpCode.TAKEN, (out, chroot) -> {
            out.writeInt(id);
            out.writeLong(zxid);
            out.writeInt(refused.size());
            for (DeliveryRemark each : refused) {
                out.writeString(each.key());
                out.writeInt(each.encodedVersion());
                out.writeString(each.encodedReason());
            }
        });
    }
}
