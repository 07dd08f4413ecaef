package io.latchkey.server.config;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * One change of a key's value, without the value.
 *
 * @param version 1, 2, 3... for each key; it goes on when the key is deleted and made again
 * @param author the name that the author gave; otherwise the proved name, or the session
 * @param comment why, in the author's words; may be empty
 * @param timeMs the leader's clock, in ms since 1970
 * @param zxid of the transaction, which made the change and this revision together
 * @param restores the version whose value a rollback brought back, otherwise 0
 * @param trace the {@link TraceContext} of the request that made it, otherwise empty
 */
public record Revision(
        int version, Kind kind, String author, String comment, long timeMs, long zxid, int restores, String trace) {
    /** New fields don't change it, since older servers ignore them; a change of the meaning of a field raises it. */
    private static final int FORMAT = 1;

    /** Of no trace. */
    public Revision(int version, Kind kind, String author, String comment, long timeMs, long zxid, int restores) {
        this(version, kind, author, comment, timeMs, zxid, restores, "");
    }

    /** What happened to the value. */
    public enum Kind {
        PUT,
        DELETE,
        ROLLBACK
    }

    /** Whether the key had a value afterwards. */
    public boolean hasValue() {
        return kind != Kind.DELETE;
    }

    /** How it is stored, see {@link JsonHeaderCodec}. */
    byte[] encode(byte @Nullable [] value) {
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

    /** @throws IllegalArgumentException if this is a revision of a newer format */
    static Revision decode(byte[] data) {
        JsonObject head = JsonHeaderCodec.head(data);
        int format = head.getInteger("v", 0);
        if (format != FORMAT) {
            throw new IllegalArgumentException(
                    "unsupported history record format " + format + "; this server supports format " + FORMAT);
        }
        return new Revision(
                head.getInteger("version", 0),
                Kind.valueOf(head.getString("kind", Kind.PUT.name())),
                head.getString("author", ""),
                head.getString("comment", ""),
                head.getLong("timeMs", 0L),
                head.getLong("zxid", 0L),
                head.getInteger("restores", 0),
                head.getString("trace", ""));
    }
}
