package io.latchkey.compat.nacos;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A configuration's name as a client sent it, which responses must echo exactly.
 *
 * @param tenant null if the client specified none
 */
record NacosKey(String dataId, String group, @Nullable String tenant) {
    private static final String DEFAULT_GROUP = "DEFAULT_GROUP";
    private static final String DEFAULT_TENANT = "public";
    private static final Pattern NAMES = Pattern.compile("[\\p{L}\\p{N}.:_-]*");
    private static final String FIELD = "\u0002";
    private static final String ENTRY = "\u0001";

    String namespace() {
        return tenant == null || tenant.isBlank() ? DEFAULT_TENANT : tenant;
    }

    /** Returns the key relative to the namespace. */
    String name() {
        return group.isEmpty() || group.equals(DEFAULT_GROUP) ? dataId : group + "/" + dataId;
    }

    /** @throws ProblemException if there can't be such a key */
    ConfigKey toConfigKey() {
        ConfigKey key = new ConfigKey(namespace(), name());
        String problem = dataId.isEmpty() ? "dataId is required" : key.validationError();
        if (problem != null) {
            throw ProblemException.badName("invalid key '" + name() + "' in '" + namespace() + "': " + problem);
        }
        return key;
    }

    /** Validates a key for publishing, which must also be acceptable to other Nacos servers. */
    ConfigKey toPublishableKey() {
        if (!NAMES.matcher(dataId).matches() || !NAMES.matcher(group).matches()) {
            throw ProblemException.badName(
                    "group '" + group + "' and dataId '" + dataId + "' must consist of letters, digits and . : _ -");
        }
        return toConfigKey();
    }

    /** Returns the Nacos name of a key in a namespace, or null if no client can request it. */
    static @Nullable NacosKey fromKeyName(String name, @Nullable String tenant) {
        int slash = name.lastIndexOf('/');
        String group = slash < 0 ? DEFAULT_GROUP : name.substring(0, slash);
        return slash >= 0 && group.equals(DEFAULT_GROUP)
                ? null
                : new NacosKey(name.substring(slash + 1), group, tenant);
    }

    /** Parses the {@code Listening-Configs} parameter. */
    static List<ListenedKey> parseListeningConfigs(@Nullable String text) {
        List<ListenedKey> all = new ArrayList<>();
        for (String entry : text == null ? new String[0] : text.split(ENTRY, -1)) {
            String[] fields = entry.split(FIELD, -1);
            if (fields.length >= 3) {
                all.add(new ListenedKey(
                        new NacosKey(fields[0], fields[1], fields.length > 3 ? fields[3] : null), fields[2]));
            }
        }
        if (all.isEmpty()) {
            throw ProblemException.badRequest("Listening-Configs must list at least one configuration");
        }
        return all;
    }

    /** Reads the key from a message. */
    static NacosKey of(JsonObject message) {
        return new NacosKey(
                GrpcPayload.text(message, "dataId"),
                GrpcPayload.text(message, "group"),
                message.getValue("tenant") instanceof String tenant ? tenant : null);
    }

    /** Returns the form used in messages. */
    JsonObject json() {
        return new JsonObject().put("dataId", dataId).put("group", group).put("tenant", tenant);
    }

    /** Returns the form used in listener responses. */
    String toListenerResponse() {
        return dataId + FIELD + group + (tenant == null || tenant.isEmpty() ? "" : FIELD + tenant) + ENTRY;
    }
}
