package io.latchkey.compat.nacos;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A configuration as a client names it, which has to be repeated in just that way.
 *
 * @param tenant null if the client has named none
 */
record NacosKey(String dataId, String group, @Nullable String tenant) {
    private static final String DEFAULT_GROUP = "DEFAULT_GROUP";
    private static final String DEFAULT_TENANT = "public";
    private static final Pattern NAMES = Pattern.compile("[\\p{L}\\p{N}.:_-]*");
    private static final String FIELD = "\u0002";
    private static final String ENTRY = "\u0001";

    /** What a client listens to, and the MD5 of the value that it has; empty if it has none. */
    record Listened(NacosKey key, String md5) {}

    String namespace() {
        return tenant == null || tenant.isBlank() ? DEFAULT_TENANT : tenant;
    }

    /** Relative to the namespace. */
    String name() {
        return group.isEmpty() || group.equals(DEFAULT_GROUP) ? dataId : group + "/" + dataId;
    }

    /** @throws ProblemException if there can't be such a key */
    ConfigKey checked() {
        ConfigKey key = new ConfigKey(namespace(), name());
        String problem = dataId.isEmpty() ? "dataId is required" : key.problem();
        if (problem != null) {
            throw ProblemException.badName("invalid key '" + name() + "' in '" + namespace() + "': " + problem);
        }
        return key;
    }

    /** The same of one that is to be published, which other servers of Nacos' clients have to take too. */
    ConfigKey publishable() {
        if (!NAMES.matcher(dataId).matches() || !NAMES.matcher(group).matches()) {
            throw ProblemException.badName(
                    "group '" + group + "' and dataId '" + dataId + "' must consist of letters, digits and . : _ -");
        }
        return checked();
    }

    /** What lies there in a namespace; null if no client can ask for it. */
    static @Nullable NacosKey at(String name, @Nullable String tenant) {
        int slash = name.lastIndexOf('/');
        String group = slash < 0 ? DEFAULT_GROUP : name.substring(0, slash);
        return slash >= 0 && group.equals(DEFAULT_GROUP)
                ? null
                : new NacosKey(name.substring(slash + 1), group, tenant);
    }

    /** Reads the parameter {@code Listening-Configs}. */
    static List<Listened> listened(@Nullable String text) {
        List<Listened> all = new ArrayList<>();
        for (String entry : text == null ? new String[0] : text.split(ENTRY, -1)) {
            String[] fields = entry.split(FIELD, -1);
            if (fields.length >= 3) {
                all.add(new Listened(
                        new NacosKey(fields[0], fields[1], fields.length > 3 ? fields[3] : null), fields[2]));
            }
        }
        if (all.isEmpty()) {
            throw ProblemException.badRequest("Listening-Configs must list at least one configuration");
        }
        return all;
    }

    /** From a message that names one. */
    static NacosKey of(JsonObject message) {
        return new NacosKey(
                GrpcPayload.text(message, "dataId"),
                GrpcPayload.text(message, "group"),
                message.getValue("tenant") instanceof String tenant ? tenant : null);
    }

    /** As messages name it. */
    JsonObject json() {
        return new JsonObject().put("dataId", dataId).put("group", group).put("tenant", tenant);
    }

    /** As an answer to a listener has it. */
    String told() {
        return dataId + FIELD + group + (tenant == null || tenant.isEmpty() ? "" : FIELD + tenant) + ENTRY;
    }
}
