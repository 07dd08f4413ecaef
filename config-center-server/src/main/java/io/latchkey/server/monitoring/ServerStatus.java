package io.latchkey.server.monitoring;

import io.latchkey.server.membership.Feature;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.LearnerStatus;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one server tells about itself, as JSON. Unknown fields are ignored, since servers of several releases may run
 * together.
 *
 * @param serving whether it serves clients
 * @param lastZxid the last one in its history
 * @param featureLevel the highest {@link Feature} level that its release supports
 * @param readOnly whether its disk is nearly full, so that it takes no writes from its clients
 * @param clockMs its time of day, in ms since 1970; 0 from a release that does not tell it
 * @param diskHangs whether a write to its journal does not end
 * @param behind on the leader, the servers that are behind; null from others, and from a release that does not tell it
 * @param dataBytesMax how much data its heap has room for; 0 from a release that does not tell it
 * @param memberLimits the {@code dataBytesMax} of other servers as last known to it; empty from earlier releases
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
        @Nullable Map<Integer, Lag> behind,
        long dataBytesMax,
        Map<Integer, Long> memberLimits) {
    /** Keeps a status within the size of a peer message. */
    private static final int MEMBER_LIMITS_MAX = 20;

    static ServerStatus of(EngineStatus status, long clockMs, long dataBytesMax, Map<Integer, Long> memberLimits) {
        return new ServerStatus(
                status.state().role(),
                status.state().serving(),
                status.state().epoch(),
                status.lastZxid(),
                status.committedZxid(),
                Feature.SUPPORTED_LEVEL,
                status.disk().low(),
                clockMs,
                status.disk().hangs(),
                status.state().leading() ? Lag.of(status) : null,
                dataBytesMax,
                memberLimits);
    }

    public byte[] encode() {
        JsonObject json = new JsonObject()
                .put("role", role.name())
                .put("serving", serving)
                .put("epoch", epoch)
                .put("lastZxid", lastZxid)
                .put("committedZxid", committedZxid)
                .put("featureLevel", featureLevel)
                .put("users", featureLevel >= Feature.USERS.level) // read by releases without feature levels
                .put("readOnly", readOnly)
                .put("clockMs", clockMs)
                .put("diskHangs", diskHangs)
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

    private static @Nullable Map<Integer, Lag> lags(@Nullable JsonObject json) {
        if (json == null) {
            return null;
        }
        Map<Integer, Lag> lags = new TreeMap<>();
        for (String id : json.fieldNames()) {
            if (json.getValue(id) instanceof JsonObject lag) {
                lags.put(Integer.valueOf(id), new Lag(lag.getLong("ms", 0L), lag.getLong("transactions", 0L)));
            }
        }
        return lags;
    }

    private static Map<Integer, Long> memberLimits(JsonObject json) {
        Map<Integer, Long> limits = new TreeMap<>();
        json.fieldNames().forEach(id -> limits.put(Integer.valueOf(id), json.getLong(id, 0L)));
        return limits;
    }

    /** Releases before level 3 do not report a level, so it is inferred from the fields of their status. */
    private static int inferredLevel(JsonObject json) {
        if (!json.getBoolean("users", false)) {
            return 0;
        }
        return json.containsKey("dataBytesMax") ? Feature.REVIEWS.level : Feature.USERS.level;
    }

    /** Null if these bytes are no status. */
    public static @Nullable ServerStatus decode(byte[] bytes) {
        try {
            JsonObject json = new JsonObject(Buffer.buffer(bytes));
            return new ServerStatus(
                    Role.valueOf(json.getString("role", "")),
                    json.getBoolean("serving", false),
                    json.getLong("epoch", 0L),
                    json.getLong("lastZxid", 0L),
                    json.getLong("committedZxid", 0L),
                    json.getInteger("featureLevel", inferredLevel(json)),
                    json.getBoolean("readOnly", false),
                    json.getLong("clockMs", 0L),
                    json.getBoolean("diskHangs", false),
                    lags(json.getJsonObject("behind")),
                    json.getLong("dataBytesMax", 0L),
                    memberLimits(json.getJsonObject("memberLimits", new JsonObject())));
        } catch (DecodeException | ClassCastException | IllegalArgumentException e) {
            return null; // from another release, or damaged; nothing depends on it
        }
    }

    /**
     * What a server lacks of all that is committed, as its leader knows it.
     *
     * @param ms for how long it has lacked something
     * @param transactions that it does not have on its disk; at least so many, if it lacks some of an earlier epoch too
     */
    public record Lag(long ms, long transactions) {
        /** Of a server that has everything, or gets it at once. */
        public static final Lag NONE = new Lag(0, 0);

        /** Less is nothing to tell of: under load, something is always under way. */
        private static final int MS_MIN = 1_000;

        /** So that a status stays short. */
        private static final int SERVERS_MAX = 50;

        /** Those that are behind, by id; on the leader. */
        static Map<Integer, Lag> of(EngineStatus leader) {
            Map<Integer, Lag> lags = new TreeMap<>();
            for (LearnerStatus l : leader.learners()) {
                if (l.linked() && l.behindMs() >= MS_MIN && lags.size() < SERVERS_MAX) {
                    lags.put(l.serverId(), new Lag(l.behindMs(), missing(l.ackedZxid(), leader.committedZxid())));
                }
            }
            return lags;
        }

        private static long missing(long acked, long committed) {
            return Zxid.epoch(acked) == Zxid.epoch(committed) ? committed - acked : Zxid.counter(committed);
        }
    }
}
