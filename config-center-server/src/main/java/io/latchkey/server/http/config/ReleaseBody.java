package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.draft.DraftVersion;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyClaims;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses the bodies of requests that publish or restore several keys. */
public final class ReleaseBody {
    public static final String AUTHOR = "author";
    public static final String COMMENT = "comment";

    private static final String DRAFTS = "drafts";
    public static final String OVERRIDE = "override";
    private static final String ROLLOUT = "rollout";
    public static final String IF_CLAIM = "ifClaim";
    public static final String DRY_RUN = "dryRun";
    static final String VERSIONS = "versions";
    private static final Set<String> OF_RELEASE =
            Set.of(AUTHOR, COMMENT, "changes", DRAFTS, OVERRIDE, DRY_RUN, ROLLOUT, IF_CLAIM);
    private static final Set<String> OF_CHANGE = Set.of("key", "value", "valueBase64", "delete", "ifVersion");
    /** The maximum size of a single value. */
    static final int VALUE_BYTES_MAX = 1_000_000;

    private ReleaseBody() {}

    /** Returns the author and comment from the body, or else from the headers. */
    static Note note(ApiRequest request, JsonObject body) {
        if (!body.containsKey(AUTHOR) && !body.containsKey(COMMENT)) {
            return request.note(0);
        }
        return request.signed(
                ApiRequest.note(BodyFields.text(body, AUTHOR, ""), BodyFields.text(body, COMMENT, ""), 0));
    }

    /** Parses the change that a release makes. */
    static ConfigWrite release(String namespace, JsonObject body) {
        BodyFields.checkFields(body, OF_RELEASE);
        if (!body.containsKey(DRAFTS)) {
            return new ReleaseWrite.Publish(namespace, edits(namespace, body));
        } else if (body.containsKey("changes")) {
            throw ProblemException.badRequest("\"changes\" and \"drafts\" are mutually exclusive");
        }
        Map<ConfigKey, DraftVersion> seen = new LinkedHashMap<>();
        Object drafts = body.getValue(DRAFTS);
        if (drafts instanceof JsonArray names && !names.isEmpty()) {
            for (Object name : names) {
                DraftVersion one = draft(namespace, name);
                seen.put(one.key(), one);
            }
        } else if (!Boolean.TRUE.equals(drafts)) {
            throw ProblemException.badRequest(
                    "\"drafts\" must be true (all drafts), an array of keys, or an array of {\"key\", \"version\"}"
                            + " objects");
        }
        return new DraftWrite.Publish(namespace, List.copyOf(seen.values()));
    }

    /** Makes a write conditional on the claim in the body, if there is one. */
    public static ConfigWrite fenced(ConfigWrite write, JsonObject body) {
        return body.containsKey(IF_CLAIM)
                ? new KeyClaims.Fenced(write, BodyFields.number(body, IF_CLAIM, 1, Integer.MAX_VALUE, 0))
                : write;
    }

    /** Returns whether drafts without a plan are rolled out if that is the default of their namespace. */
    static boolean followsPolicy(JsonObject body) {
        if (body.containsKey(ROLLOUT) && !body.containsKey(DRAFTS)) {
            throw ProblemException.badRequest(
                    "\"rollout\" requires \"drafts\"; to roll out \"changes\", send them to .../rollouts");
        }
        return body.containsKey(ROLLOUT) ? BodyFields.isTrue(body, ROLLOUT) : !BodyFields.isTrue(body, OVERRIDE);
    }

    /** Parses a draft reference: a key, optionally with the version that the caller reviewed. */
    private static DraftVersion draft(String namespace, Object given) {
        if (!(given instanceof JsonObject json)) {
            return new DraftVersion(key(namespace, String.valueOf(given)), DraftVersion.ANY);
        }
        BodyFields.checkFields(json, Set.of("key", BodyFields.VERSION));
        return new DraftVersion(key(namespace, BodyFields.text(json, "key")), BodyFields.expectedVersion(json));
    }

    /** Returns the expected version of each key, with 0 for an absent key. */
    static Map<String, Integer> expectedVersions(JsonObject body) {
        if (!(body.getValue(VERSIONS, new JsonObject()) instanceof JsonObject given)) {
            throw ProblemException.badRequest("\"versions\" must be an object, for example {\"pool.max\": 7}");
        }
        Map<String, Integer> versions = new HashMap<>();
        for (String key : given.fieldNames()) {
            versions.put(key, BodyFields.number(given, key, 0, Integer.MAX_VALUE, 0));
        }
        return versions;
    }

    public static List<KeyWrite> edits(String namespace, JsonObject body) {
        if (!(body.getValue("changes") instanceof JsonArray changes) || changes.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"changes\" must be a non-empty array, for example {\"changes\": [{\"key\": \"pool.max\","
                            + " \"value\": \"30\"}]}");
        }
        List<KeyWrite> edits = new ArrayList<>(changes.size());
        Set<ConfigKey> seen = new HashSet<>();
        for (Object change : changes) {
            if (!(change instanceof JsonObject json)) {
                throw ProblemException.badRequest(
                        "each element of \"changes\" must be an object such as {\"key\": \"pool.max\", \"value\": \"30\"}");
            }
            KeyWrite edit = edit(namespace, json);
            if (!seen.add(edit.key())) {
                throw ProblemException.badRequest("duplicate key '" + edit.key().key() + "'");
            }
            edits.add(edit);
        }
        return edits;
    }

    private static KeyWrite edit(String namespace, JsonObject json) {
        BodyFields.checkFields(json, OF_CHANGE);
        ConfigKey key = key(namespace, BodyFields.text(json, "key"));
        byte[] value = value(key, json);
        int version = BodyFields.number(json, "ifVersion", 0, Integer.MAX_VALUE, 0);
        return new KeyWrite(
                key,
                value,
                !json.containsKey("ifVersion")
                        ? WriteCondition.NONE
                        : version == 0 ? WriteCondition.ABSENT : WriteCondition.version(version));
    }

    static ConfigKey key(String namespace, String name) {
        ConfigKey key = new ConfigKey(namespace, name);
        String problem = key.validationError();
        if (problem != null) {
            throw ProblemException.badName("invalid key '" + name + "': " + problem);
        }
        return key;
    }

    /** Returns null if the key is to be deleted. */
    private static byte @Nullable [] value(ConfigKey key, JsonObject json) {
        boolean delete = BodyFields.isTrue(json, "delete");
        int given = (json.containsKey("value") ? 1 : 0) + (json.containsKey("valueBase64") ? 1 : 0) + (delete ? 1 : 0);
        if (given != 1) {
            throw ProblemException.badRequest(
                    "key '" + key.key() + "' must have exactly one of \"value\", \"valueBase64\" and \"delete\": true");
        }
        byte[] value = delete
                ? null
                : json.containsKey("value")
                        ? BodyFields.text(json, "value", "").getBytes(StandardCharsets.UTF_8)
                        : decoded(key, BodyFields.text(json, "valueBase64", ""));
        if (value != null && value.length > VALUE_BYTES_MAX) {
            throw ProblemException.tooLarge("the value of key '" + key.key() + "' is " + value.length
                    + " bytes, which exceeds the limit of " + VALUE_BYTES_MAX + " bytes");
        }
        return value;
    }

    private static byte[] decoded(ConfigKey key, String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("\"valueBase64\" of key '" + key.key() + "' is not valid Base64");
        }
    }
}
