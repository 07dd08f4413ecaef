package io.latchkey.server.config;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of one change to a key's value.
 *
 * @param version the key's version, starting at 1 and continuing when the key is deleted and re-created
 * @param author the declared author, or else the authenticated name, or else the session
 * @param comment the author's comment, possibly empty
 * @param timeMs the leader's clock, in epoch milliseconds
 * @param zxid the transaction that wrote both the change and this revision
 * @param restores the version that a rollback restored, otherwise 0
 * @param trace the {@link TraceContext} of the request, or empty
 */
public record Revision(
        int version,
        ChangeType kind,
        String author,
        String comment,
        long timeMs,
        long zxid,
        int restores,
        String trace) {
    /**
     * Incremented when the meaning of a field changes. Not incremented for new fields, because older servers ignore
     * them.
     */
    private static final int FORMAT = 1;

    /** Creates a revision without a trace. */
    public Revision(int version, ChangeType kind, String author, String comment, long timeMs, long zxid, int restores) {
        this(version, kind, author, comment, timeMs, zxid, restores, "");
    }

    /** Returns whether the key had a value after the change. */
    public boolean hasValue() {
        return kind != ChangeType.DELETE;
    }

    /** Encodes the revision; see {@link JsonHeaderCodec}. */
    public byte[] encode(byte @Nullable [] value) {
        JsonObject head = new JsonObject()
                .put("v", FORMAT)
                .put("version", version)
                .put("kind", kind.name())
                .put("author", author)
                .put("comment", comment)
                .put("timeMs", timeMs)
                .put("zxid", zxid);
        if (restores != 0) {
            head.put("restores", restores);
        }
        if (!trace.isEmpty()) {
            head.put("trace", trace);
        }
        return JsonHeaderCodec.encode(head, value);
    }

    /** @throws IllegalArgumentException if the revision has a newer format */
    public static Revision decode(byte[] data) {
        JsonObject head = JsonHeaderCodec.header(data);
        int format = head.getInteger("v", 0);
        if (format != FORMAT) {
            throw new IllegalArgumentException(
                    "unsupported history record format " + format + "; this server supports format " + FORMAT);
        }
        return new Revision(
                head.getInteger("version", 0),
                ChangeType.valueOf(head.getString("kind", ChangeType.PUT.name())),
                head.getString("author", ""),
                head.getString("comment", ""),
                head.getLong("timeMs", 0L),
                head.getLong("zxid", 0L),
                head.getInteger("restores", 0),
                head.getString("trace", ""));
    }
}
