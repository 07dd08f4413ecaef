package io.latchkey.server.monitoring;

import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The status that a server reports about itself, as JSON. Unknown fields are ignored, because a cluster may run mixed
 * releases.
 *
 * @param serving whether it serves clients
 * @param lastZxid the last zxid in its history
 * @param featureLevel the highest feature level that its release supports
 * @param readOnly whether its disk is nearly full
 * @param clockMs its wall clock in epoch milliseconds
 * @param diskHangs whether a journal write is stalled
 * @param behind the lagging servers if it is the leader; null from followers
 * @param dataBytesMax the data limit of its heap
 * @param memberLimits the {@code dataBytesMax} of other servers as last known to it
 * @param signInRequired whether its client port rejects unauthenticated clients
 */
public record ServerStatus(
        Role role,
        boolean serving,
        long epoch,
        long lastZxid,
        long committedZxid,
        int featureLevel,
        boolean readOnly,
        long clockMs,
        boolean diskHangs,
        @Nullable Map<Integer, ReplicationLag> behind,
        long dataBytesMax,
        Map<Integer, Long> memberLimits,
        boolean signInRequired) {
    /** Keeps a status within the size of a peer message. */
    private static final int MEMBER_LIMITS_MAX = 20;

    static ServerStatus of(
            EngineStatus status,
            int featureLevel,
            long clockMs,
            long dataBytesMax,
            Map<Integer, Long> memberLimits,
            boolean signInRequired) {
        return new ServerStatus(
                status.state().role(),
                status.state().serving(),
                status.state().epoch(),
                status.lastZxid(),
                status.committedZxid(),
                featureLevel,
                status.disk().low(),
                clockMs,
                status.disk().hangs(),
                status.state().leading() ? ReplicationLag.of(status) : null,
                dataBytesMax,
                memberLimits,
                signInRequired);
    }

    public byte[] encode() {
        JsonObject json = new JsonObject()
                .put("role", role.name())
                .put("serving", serving)
                .put("epoch", epoch)
                .put("lastZxid", lastZxid)
                .put("committedZxid", committedZxid)
                .put("featureLevel", featureLevel)
                .put("readOnly", readOnly)
                .put("clockMs", clockMs)
                .put("diskHangs", diskHangs)
                .put("signInRequired", signInRequired)
                .put("dataBytesMax", dataBytesMax);
        JsonObject limits = new JsonObject();
        memberLimits.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .limit(MEMBER_LIMITS_MAX)
                .forEach(each -> limits.put(each.getKey().toString(), each.getValue()));
        json.put("memberLimits", limits);
        if (behind != null) {
            JsonObject lags = new JsonObject();
            behind.forEach((id, lag) -> lags.put(
                    id.toString(), new JsonObject().put("ms", lag.ms()).put("transactions", lag.transactions())));
            json.put("behind", lags);
        }
        return json.toBuffer().getBytes();
    }

    private static @Nullable Map<Integer, ReplicationLag> lags(@Nullable JsonObject json) {
        if (json == null) {
            return null;
        }
        Map<Integer, ReplicationLag> lags = new TreeMap<>();
        for (String id : json.fieldNames()) {
            if (json.getValue(id) instanceof JsonObject lag) {
                lags.put(
                        Integer.valueOf(id),
                        new ReplicationLag(required(lag.getLong("ms")), required(lag.getLong("transactions"))));
            }
        }
        return lags;
    }

    private static Map<Integer, Long> memberLimits(JsonObject json) {
        Map<Integer, Long> limits = new TreeMap<>();
        json.fieldNames().forEach(id -> limits.put(Integer.valueOf(id), required(json.getLong(id))));
        return limits;
    }

    private static <T> T required(@Nullable T field) {
        if (field == null) {
            throw new DecodeException("a field of the status is missing");
        }
        return field;
    }

    /** Returns null if the bytes are not a status. */
    public static @Nullable ServerStatus decode(byte[] bytes) {
        try {
            JsonObject json = new JsonObject(Buffer.buffer(bytes));
            return new ServerStatus(
                    Role.valueOf(required(json.getString("role"))),
                    required(json.getBoolean("serving")),
                    required(json.getLong("epoch")),
                    required(json.getLong("lastZxid")),
                    required(json.getLong("committedZxid")),
                    required(json.getInteger("featureLevel")),
                    required(json.getBoolean("readOnly")),
                    required(json.getLong("clockMs")),
                    required(json.getBoolean("diskHangs")),
                    lags(json.getJsonObject("behind")),
                    required(json.getLong("dataBytesMax")),
                    memberLimits(required(json.getJsonObject("memberLimits"))),
                    required(json.getBoolean("signInRequired")));
        } catch (DecodeException | ClassCastException | IllegalArgumentException e) {
            return null; // Corrupt. Nothing depends on it.
        }
    }
}
