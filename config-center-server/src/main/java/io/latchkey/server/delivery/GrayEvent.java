package io.latchkey.server.delivery;

import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * One step in the life of a gray release.
 *
 * @param gray the gray release after the step, or just before it ended
 * @param previous the rules before a change; null for other actions
 * @param release the number of the release that a promotion created, or 0
 */
public record GrayEvent(
        Action action,
        GraySummary gray,
        @Nullable GrayTargeting previous,
        int release,
        String author,
        String comment,
        long zxid,
        long timeMs) {
    private static final int FORMAT = 1;

    /** What happened. The names are stored. */
    public enum Action {
        STARTED,
        CHANGED,
        ABORTED,
        PROMOTED
    }

    /** Returns null for a record in a later format. */
    static @Nullable GrayEvent decode(ZNode node) {
        byte[] data = node.data();
        JsonObject json = data == null ? new JsonObject() : new JsonObject(Buffer.buffer(data));
        if (json.getInteger("v", 0) != FORMAT) {
            return null;
        }
        JsonObject previous = json.getJsonObject("previous");
        return new GrayEvent(
                Action.valueOf(json.getString("action")),
                GraySummary.decode(json.getJsonObject("gray")),
                previous == null ? null : GrayTargeting.of(previous),
                json.getInteger("release", 0),
                json.getString("author"),
                json.getString("comment"),
                node.czxid(),
                node.ctime());
    }

    /** The zxid and the time are those of the znode. */
    byte[] encode() {
        JsonObject json = new JsonObject()
                .put("v", FORMAT)
                .put("action", action.name())
                .put("gray", gray.encode())
                .put("release", release)
                .put("author", author)
                .put("comment", comment);
        if (previous != null) {
            json.put("previous", previous.storedJson());
        }
        return json.toBuffer().getBytes();
    }

    /** Returns the gray release as it was just before this event, or null if it had not started. */
    @Nullable
    GraySummary before() {
        return action == Action.STARTED ? null : previous == null ? gray : gray.withAudience(previous);
    }
}
