package io.latchkey.server.security.authz;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes changes to records for the audit log, such as {@code roles viewer -> admin, new password}. Never includes a secret. */
public final class RecordDiff {
    /** Credential fields. A description states only that they changed. */
    private static final Set<String> SECRETS = Set.of("password", "sasl", "saslNarrow");

    /** Fields that are already in the audit record or are meaningless to users. */
    private static final Set<String> OMITTED_FIELDS =
            Set.of("v", "hash", "madeBy", "madeMs", "source", "ended", "signedOut", "rotatedMs", "previous");

    private static final int DETAIL_MAX = 1_000;

    private RecordDiff() {}

    /** Describes the change to a user, role, link or token. Returns an empty string for a deletion or any other path. */
    public static String ofAccessRecord(DataTree before, DataTree after, String path) {
        boolean described = Stream.of(AccessStore.USERS, AccessStore.ROLES, LinkedIdentities.PATH, AccessStore.TOKENS)
                .anyMatch(root -> path.startsWith(root + "/"));
        ZNode was = before.node(path);
        ZNode is = after.node(path);
        JsonObject now = described && is != null ? AccessStore.json(is) : null;
        return now == null ? "" : of(was == null ? null : AccessStore.json(was), now);
    }

    /** @param before null if the record is new */
    public static String of(@Nullable JsonObject before, JsonObject is) {
        JsonObject was = before == null ? new JsonObject() : before;
        Set<String> names = new LinkedHashSet<>(was.fieldNames());
        names.addAll(is.fieldNames());
        Set<String> parts = new LinkedHashSet<>();
        for (String name : names) {
            String from = text(name, was.getValue(name));
            String to = text(name, is.getValue(name));
            if (!from.equals(to) && !OMITTED_FIELDS.contains(name)) {
                parts.add(
                        SECRETS.contains(name)
                                ? "new password"
                                : name.replaceFirst("Ms$", "") + " "
                                        + (before == null ? to : shown(from) + " -> " + shown(to)));
            }
        }
        String all = String.join(", ", parts);
        return all.length() <= DETAIL_MAX ? all : all.substring(0, DETAIL_MAX) + "...";
    }

    /** Returns an empty string for a value that is equivalent to an absent one. */
    private static String text(String name, @Nullable Object value) {
        if (value instanceof JsonArray list) {
            return list.stream().map(String::valueOf).collect(Collectors.joining(" and "));
        } else if (name.equals("expiresMs") && value instanceof Long timeMs && timeMs != 0) {
            return Instant.ofEpochMilli(timeMs).toString();
        }
        String text = Objects.toString(value, "");
        return text.equals("false") || text.equals("0") ? "" : text;
    }

    private static String shown(String text) {
        return text.isEmpty() ? "none" : text;
    }
}
