package io.latchkey.server.audit;

import io.latchkey.server.config.Approval;
import io.latchkey.server.config.Release;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An audit record. It never contains a value, a password or a token.
 *
 * @param zxid the zxid of the change, or of the record itself if nothing changed
 * @param number the gapless sequence number in the audit log
 * @param storedFields the stored fields; fields from later releases are passed through unchanged
 */
public record AuditRecord(long timeMs, long zxid, long number, JsonObject storedFields) {
    /** The audited actions. Records from later releases may contain others. */
    public static final List<String> ACTIONS = List.of(
            "make",
            "change",
            "delete",
            "describe",
            "change ACL",
            "draft",
            "discard",
            "approve",
            "decline",
            "override review",
            "override rollout",
            "schedule",
            "start",
            "pause",
            "resume",
            "promote",
            "complete",
            "abort",
            "cancel",
            "roll back",
            "supersede",
            "purge deleted keys",
            "purge history",
            "force release",
            "remove waiter",
            "close",
            "sign in",
            "sign out",
            "disable",
            "enable",
            "rotate",
            "end overlap",
            "revoke",
            "expire",
            "transfer",
            "back up",
            "override ACL",
            "read");

    /** The field with the znode at or under which the locks of a record are. */
    public static final String PATH = "path";

    static final String KIND = "kind";
    private static final String DETAIL = "detail";
    /** The field that lists the keys of a large release, a gray release or a rollout, without the namespace. */
    private static final String KEYS = "keys";

    /** The maximum total length of the keys in one record. Log collectors truncate much longer lines. */
    private static final int KEYS_CHARS_MAX = 3_000;

    private static final int NAMED_MAX = 5;
    private static final int PATH_CHARS_MAX = 1_000;

    private static final Pattern OF_CONFIGURATION = Pattern.compile(
            "(?:approval |decline |settings |(?:gray release|rollout|review request) \\S+ of )?config:(.*)",
            Pattern.DOTALL);

    /**
     * Builds the fields of a record.
     *
     * @param action one of {@link #ACTIONS}
     * @param result {@code done}, or the actual outcome
     * @param detail the change as described by {@link AuditWriteRule}, or empty if the other fields suffice
     */
    static JsonObject buildFields(RequestAttribution by, String action, String target, String result, String detail) {
        JsonObject storedFields = new JsonObject()
                .put("who", by.principal())
                .put("from", by.address())
                .put("door", by.entryPoint())
                .put("action", action)
                .put("target", target)
                .put("result", result)
                .put(DETAIL, detail);
        RequestOrigin origin = by.origin();
        if (!origin.channel().isEmpty()) {
            storedFields.put("way", origin.channel());
        }
        String clientInfo = origin.sanitizedClientInfo();
        return clientInfo.isEmpty() ? storedFields : storedFields.put("says", clientInfo);
    }

    /** Builds the fields of one record for several keys of a namespace. */
    static JsonObject buildFields(RequestAttribution by, String action, String namespace, List<String> keys) {
        // The slash is needed because "delete config:orders" refers to the namespace itself.
        return buildFields(by, action, "config:" + namespace + "/", "done", "").put(KEYS, new JsonArray(keys));
    }

    /** Lists the keys that the action on the record's target concerns. */
    static JsonObject withKeys(JsonObject fields, List<String> keys) {
        return fields.put(KEYS, new JsonArray(keys));
    }

    /**
     * Adds what the history and webhooks also report about a change to keys.
     *
     * @param release null if no value changed
     */
    static JsonObject withRelease(JsonObject fields, @Nullable Release release) {
        if (release == null) {
            return fields;
        }
        fields.put("release", release.number())
                .put("releaseKind", release.kind().name());
        List<String> notes = new ArrayList<>(0);
        if (!release.author().equals(fields.getString("who"))) {
            fields.put("author", release.author());
            notes.add("author " + release.author());
        }
        if (release.kind() == Release.ReleaseType.ROLLBACK) {
            notes.add("rollback");
        }
        Approval approval = release.approval();
        if (!approval.approvedBy().isEmpty()) {
            notes.add("approved by " + String.join(" and ", approval.approvedBy()));
        }
        if (approval.isOverridden()) {
            notes.add((approval.bypassesReview() ? "review" : "rollout") + " bypassed by " + approval.overriddenBy());
        }
        return approval.addNamesTo(fields).put(DETAIL, String.join(", ", notes));
    }

    /** Shortens a znode path, which can be as long as a request. */
    static String abbreviate(String path) {
        return path.length() <= PATH_CHARS_MAX ? path : path.substring(0, PATH_CHARS_MAX) + "...";
    }

    /** Splits keys into groups that each fit in one record. */
    static List<List<String>> partitionKeys(List<String> names) {
        List<List<String>> parts = new ArrayList<>();
        int chars = KEYS_CHARS_MAX;
        for (String name : names) {
            chars += name.length();
            if (chars > KEYS_CHARS_MAX) {
                parts.add(new ArrayList<>());
                chars = name.length();
            }
            parts.getLast().add(name);
        }
        return parts;
    }

    private String text(String field) {
        Object value = storedFields.getValue(field);
        return value == null ? "" : value.toString();
    }

    /** Returns the authenticated identity, not a name that the client merely claims. */
    public String principal() {
        return text("who");
    }

    public String action() {
        return text("action");
    }

    public String target() {
        return text("target");
    }

    private List<String> keys() {
        return storedFields.getValue(KEYS) instanceof JsonArray keys
                ? keys.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Returns the retention class, which records from earlier releases do not store. */
    AuditRetentionClass kind() {
        AuditRetentionClass kind = AuditRetentionClass.of(text(KIND));
        return kind == null ? AuditRetentionClass.of(this, principal -> false) : kind;
    }

    /** Returns the namespace, or namespace and key, that the record refers to, or null for any other target. */
    public @Nullable String configuration() {
        Matcher about = OF_CONFIGURATION.matcher(target());
        return about.matches() ? about.group(1) : null;
    }

    /** Returns whether the record refers to the namespace or key, or to anything under it. */
    public boolean concernsKey(String key) {
        String name = configuration();
        return name != null
                && (isAtOrBelow(name, key) || keys().stream().anyMatch(one -> isAtOrBelow(qualified(one), key)));
    }

    /** Returns one of the listed keys with its namespace. */
    private String qualified(String key) {
        String namespace = Objects.requireNonNullElse(configuration(), "");
        return namespace.endsWith("/") ? namespace + key : namespace + "/" + key;
    }

    private static boolean isAtOrBelow(String name, String key) {
        return name.equals(key) || name.startsWith(key.endsWith("/") ? key : key + "/");
    }

    /** Returns whether the record's targets include this one. */
    public boolean isAbout(String target) {
        return target().equals(target) || keys().stream().anyMatch(key -> target.equals("config:" + qualified(key)));
    }

    /**
     * Returns a copy without the keys that the caller may not see, or null if none remain.
     *
     * @param known tests whether the caller may see a key, named as by {@link #configuration}
     */
    public @Nullable AuditRecord filterKeys(Predicate<String> known) {
        List<String> all = keys();
        List<String> left =
                all.stream().filter(key -> known.test(qualified(key))).toList();
        if (left.size() == all.size()) {
            return this;
        }
        JsonObject fields = storedFields.copy().put(KEYS, new JsonArray(left));
        // The transition of a rollout may name any of its keys.
        return left.isEmpty()
                ? null
                : new AuditRecord(timeMs, zxid, number, target().endsWith("/") ? fields : fields.put(DETAIL, ""));
    }

    /** Returns the record as shown to users, who need not parse its target for the namespace and the keys. */
    public JsonObject json() {
        JsonObject json = storedFields.copy();
        if (!json.containsKey(DETAIL)) {
            json.put(DETAIL, ""); // Responses always have the field.
        }
        List<String> keys = keys();
        if (!keys.isEmpty() && target().endsWith("/")) {
            List<String> first = keys.subList(0, Math.min(keys.size(), NAMED_MAX));
            json.put(
                    DETAIL,
                    keys.size()
                            + (keys.size() == 1 ? " key: " : " keys: ")
                            + String.join(", ", first)
                            + (keys.size() > first.size() ? ", ..." : "")
                            + (text(DETAIL).isEmpty() ? "" : "; " + text(DETAIL)));
        }
        String[] name = Objects.requireNonNullElse(configuration(), "").split("/", 2);
        if (!name[0].isEmpty()) {
            json.put("namespace", name[0]);
        }
        if (name.length > 1 && !name[1].isEmpty() && !name[1].equals(Resource.OF_ALL)) {
            json.put(KEYS, JsonArray.of(name[1]));
        }
        return json.put("timeMs", timeMs).put("zxid", Long.toString(zxid)).put("number", number);
    }

    /** Returns null if the bytes are not a record. */
    static @Nullable JsonObject parseFields(byte @Nullable [] data) {
        try {
            return new JsonObject(Buffer.buffer(data == null ? new byte[0] : data));
        } catch (DecodeException e) {
            return null;
        }
    }
}
