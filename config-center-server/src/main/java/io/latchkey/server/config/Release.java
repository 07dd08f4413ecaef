package io.latchkey.server.config;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All changes that one transaction made to a namespace.
 *
 * @param number the sequence number within the namespace, starting at 1
 * @param author as in {@link Revision}
 * @param timeMs the leader's clock, in epoch milliseconds
 * @param restores for a {@link ReleaseType#ROLLBACK}, the release that it undid or returned to; otherwise 0
 * @param items one item per changed key
 * @param unnamed the number of changed keys that did not fit in {@code items}
 * @param approval the authors and approvers of the published drafts, and any override
 */
public record Release(
        int number,
        ReleaseType kind,
        String author,
        String comment,
        long timeMs,
        long zxid,
        int restores,
        List<Item> items,
        int unnamed,
        Approval approval) {
    /** Not incremented for new fields, because older servers ignore them. */
    private static final int FORMAT = 1;
    /** Keeps the znode readable by clients with the default 1 MiB limit. */
    private static final int KEYS_BYTES_MAX = 900_000;

    private static final int LINE_BYTES = 256;
    private static final JsonFactory JSON = new JsonFactory();

    /** How the release was created. */
    public enum ReleaseType {
        CHANGE,
        ROLLBACK,
        /** Published by bypassing the namespace's review or required rollout, unless it is a rollback. */
        OVERRIDE;

        public static ReleaseType of(boolean rollback, boolean overridden) {
            return rollback ? ROLLBACK : overridden ? OVERRIDE : CHANGE;
        }
    }

    /**
     * A changed key.
     *
     * @param version its version after the release
     * @param before its previous version, or 0
     * @param deleted whether the release deleted it
     */
    public record Item(String key, int version, int before, boolean deleted) {}

    public Release {
        items = List.copyOf(items);
    }

    /**
     * Returns a version of one of this release's keys, or null if it is not retained. A key whose history was purged
     * restarts at version 1, so a later revision can have the same number.
     */
    public @Nullable KeyChange revision(ConfigTree config, ConfigKey key, int version) {
        KeyChange stored = config.revision(key, version);
        return stored == null || stored.revision().zxid() > zxid ? null : stored;
    }

    /** Encodes the release as one line of JSON that lists as many keys as fit. */
    public byte[] encode() {
        ByteArrayOutputStream out = new ByteArrayOutputStream(LINE_BYTES);
        try (JsonGenerator json = JSON.createGenerator(out)) {
            json.writeStartObject();
            json.writeNumberField("v", FORMAT);
            json.writeNumberField("number", number);
            json.writeStringField("kind", kind.name());
            json.writeStringField("author", author);
            json.writeStringField("comment", comment);
            json.writeNumberField("timeMs", timeMs);
            json.writeNumberField("zxid", zxid);
            if (restores != 0) {
                json.writeNumberField("restores", restores);
            }
            write(json, Approval.DRAFTED_BY, approval.draftedBy());
            write(json, Approval.APPROVED_BY, approval.approvedBy());
            if (approval.isOverridden()) {
                json.writeStringField(Approval.OVERRIDDEN_BY, approval.overriddenBy());
                if (!approval.bypassesReview()) {
                    json.writeBooleanField(Approval.REVIEW_BYPASSED, false);
                }
            }
            json.writeArrayFieldStart("keys");
            int more = unnamed;
            for (Item item : items) {
                if (out.size() + json.getOutputBuffered() > KEYS_BYTES_MAX) {
                    more++;
                } else {
                    write(json, item);
                }
            }
            json.writeEndArray();
            if (more != 0) {
                json.writeNumberField("unnamed", more);
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encode a release", e);
        }
        return out.toByteArray();
    }

    private static void write(JsonGenerator json, String field, List<String> names) throws IOException {
        if (!names.isEmpty()) {
            json.writeArrayFieldStart(field);
            for (String name : names) {
                json.writeString(name);
            }
            json.writeEndArray();
        }
    }

    private static void write(JsonGenerator json, Item item) throws IOException {
        json.writeStartObject();
        json.writeStringField("key", item.key());
        json.writeNumberField("version", item.version());
        json.writeStringField("kind", item.deleted() ? "DELETE" : "PUT");
        if (item.before() != item.version() - 1) {
            json.writeNumberField("before", item.before());
        }
        json.writeEndObject();
    }

    /** @throws IllegalArgumentException if the release has a newer format */
    public static Release decode(byte[] data) {
        JsonObject json = new JsonObject(Buffer.buffer(data));
        int format = json.getInteger("v", 0);
        if (format != FORMAT) {
            throw new IllegalArgumentException(
                    "unsupported release format " + format + "; this server supports format " + FORMAT);
        }
        ReleaseType kind = ReleaseType.valueOf(json.getString("kind", ReleaseType.CHANGE.name()));
        return new Release(
                json.getInteger("number", 0),
                kind,
                json.getString("author", ""),
                json.getString("comment", ""),
                json.getLong("timeMs", 0L),
                json.getLong("zxid", 0L),
                json.getInteger("restores", 0),
                json.getJsonArray("keys", new JsonArray()).stream()
                        .map(item -> item((JsonObject) item))
                        .toList(),
                json.getInteger("unnamed", 0),
                Approval.decode(json, kind == ReleaseType.OVERRIDE ? json.getString("author", "") : ""));
    }

    private static Item item(JsonObject json) {
        int version = json.getInteger("version", 0);
        boolean deleted = json.getString("kind", "").equals("DELETE");
        return new Item(json.getString("key", ""), version, json.getInteger("before", version - 1), deleted);
    }
}
