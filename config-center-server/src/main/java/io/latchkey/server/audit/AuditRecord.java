package io.latchkey.server.audit;

import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestOrigin;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Who did what. Never a value, a password or a token.
 *
 * @param zxid of the change, or of the record if there was none
 * @param number in the order of the trail, without a gap
 * @param told the fields as they are stored; fields of later releases are passed on as they are
 */
public record AuditRecord(long timeMs, long zxid, long number, JsonObject told) {
    /** What people can do that is recorded. Records of later releases may have others. */
    public static final List<String> ACTIONS = List.of(
            "make",
            "change",
            "delete",
            "expire",
            "change ACL",
            "override review",
            "sign in",
            "sign out",
            "transfer",
            "back up",
            "read");

    static final String KIND = "kind";
    private static final String DETAIL = "detail";
    /** Of a release of many: the keys, without the namespace, which is the target. */
    private static final String KEYS = "keys";

    /** Of keys in one record: a collector of logs cuts what is much longer. */
    private static final int KEYS_CHARS_MAX = 3_000;

    private static final int NAMED_MAX = 5;

    private static final Pattern OF_CONFIGURATION =
            Pattern.compile("(?:approval |settings |gray release \\d+ of )?config:(.*)", Pattern.DOTALL);

    /**
     * The fields of a record.
     *
     * @param action one of {@link #ACTIONS}
     * @param result {@code done}, or what happened instead
     * @param detail what exactly has changed, as {@link AuditWriteRule} says it; empty if the rest says it all
     */
    static JsonObject tell(RequestAttribution by, String action, String target, String result, String detail) {
        JsonObject told = new JsonObject()
                .put("who", by.who())
                .put("from", by.address())
                .put("door", by.door())
                .put("action", action)
                .put("target", target)
                .put("result", result)
                .put(DETAIL, detail);
        RequestOrigin origin = by.origin();
        if (!origin.way().isEmpty()) {
            told.put("way", origin.way());
        }
        String says = origin.saysInShort();
        return says.isEmpty() ? told : told.put("says", says);
    }

    /** The fields of one record for several keys of a namespace. */
    static JsonObject tell(RequestAttribution by, String action, String namespace, List<String> keys) {
        // with a slash: "delete config:orders" is about the namespace itself
        return tell(by, action, "config:" + namespace + "/", "done", "").put(KEYS, new JsonArray(keys));
    }

    /** So many keys as one record names. */
    static List<List<String>> parts(List<String> names) {
        List<List<String>> parts = new ArrayList<>();
        int chars = KEYS_CHARS_MAX;
        for (String name : names) {
            chars += name.length();
            if (chars > KEYS_CHARS_MAX) {
                parts.add(new ArrayList<>());
                chars = name.length();
            }
            parts.get(parts.size() - 1).add(name);
        }
        return parts;
    }

    private String text(String field) {
        Object value = told.getValue(field);
        return value == null ? "" : value.toString();
    }

    /** The proved identity; not what a client only says of itself. */
    public String who() {
        return text("who");
    }

    public String action() {
        return text("action");
    }

    public String target() {
        return text("target");
    }

    private List<String> keys() {
        return told.getValue(KEYS) instanceof JsonArray keys
                ? keys.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Records of earlier releases don't say it. */
    AuditRetentionClass kind() {
        AuditRetentionClass kind = AuditRetentionClass.of(text(KIND));
        return kind == null ? AuditRetentionClass.of(this, who -> false) : kind;
    }

    /** The namespace, or the namespace and key, that it is about; null if it is about something else. */
    public @Nullable String configuration() {
        Matcher about = OF_CONFIGURATION.matcher(target());
        return about.matches() ? about.group(1) : null;
    }

    /** Whether it is about that namespace or key, or about what lies below. */
    public boolean isOf(String key) {
        String name = configuration();
        return name != null
                && (isAtOrBelow(name, key) || keys().stream().anyMatch(one -> isAtOrBelow(name + one, key)));
    }

    private static boolean isAtOrBelow(String name, String key) {
        return name.equals(key) || name.startsWith(key.endsWith("/") ? key : key + "/");
    }

    /** Whether it is about that target, alone or with others. */
    public boolean isAbout(String target) {
        return target().equals(target) || keys().stream().anyMatch(key -> target.equals(target() + key));
    }

    /**
     * The same without the keys that somebody may not know; null if none is left.
     *
     * @param known whether he may know a key, by the name that {@link #configuration} gives to one
     */
    public @Nullable AuditRecord forWhoKnows(Predicate<String> known) {
        List<String> all = keys();
        List<String> left =
                all.stream().filter(key -> known.test(configuration() + key)).toList();
        if (left.size() == all.size()) {
            return this;
        }
        return left.isEmpty()
                ? null
                : new AuditRecord(timeMs, zxid, number, told.copy().put(KEYS, new JsonArray(left)));
    }

    /** As people are shown it. */
    public JsonObject json() {
        JsonObject json = told.copy();
        if (!json.containsKey(DETAIL)) {
            json.put(DETAIL, ""); // as in records of earlier releases
        }
        List<String> keys = keys();
        if (!keys.isEmpty()) {
            List<String> first = keys.subList(0, Math.min(keys.size(), NAMED_MAX));
            json.put(
                    DETAIL,
                    keys.size()
                            + (keys.size() == 1 ? " key: " : " keys: ")
                            + String.join(", ", first)
                            + (keys.size() > first.size() ? ", ..." : ""));
        }
        return json.put("timeMs", timeMs).put("zxid", Long.toString(zxid)).put("number", number);
    }

    /** Null if these bytes are no record. */
    static @Nullable JsonObject fields(byte @Nullable [] data) {
        try {
            return new JsonObject(Buffer.buffer(data == null ? new byte[0] : data));
        } catch (DecodeException e) {
            return null;
        }
    }
}
