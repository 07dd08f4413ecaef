package io.latchkey.server.http.config;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.config.ReleaseRequest;
import io.latchkey.server.api.config.Signature;
import io.latchkey.server.api.config.WantedChange;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.draft.DraftVersion;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyClaims;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.tree.Submission.Note;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses the bodies of requests that publish or restore several keys. */
public final class ReleaseBody {

    /** The maximum size of a single value. */
    static final int VALUE_BYTES_MAX = 1_000_000;

    private ReleaseBody() {}

    /** Returns the author and comment from the body, or else from the headers. */
    static Note note(ApiRequest request, Signature signature) {
        return signature.author() == null && signature.comment() == null
                ? request.note(0)
                : bodyNote(request, signature, 0);
    }

    static Note bodyNote(ApiRequest request, Signature signature, int restores) {
        return request.signed(ApiRequest.note(
                Objects.requireNonNullElse(signature.author(), ""),
                Objects.requireNonNullElse(signature.comment(), ""),
                restores));
    }

    /** Parses the change that a release makes. */
    static ConfigWrite release(String namespace, ReleaseRequest body) {
        if (body.drafts() == null) {
            return new ReleaseWrite.Publish(
                    namespace, edits(namespace, Objects.requireNonNullElse(body.changes(), List.of())));
        } else if (body.changes() != null) {
            throw ProblemException.badRequest("\"changes\" and \"drafts\" are mutually exclusive");
        }
        Map<ConfigKey, DraftVersion> seen = new LinkedHashMap<>();
        if (body.drafts() instanceof List<?> names && !names.isEmpty()) {
            for (Object name : names) {
                DraftVersion one = draft(namespace, name);
                seen.put(one.key(), one);
            }
        } else if (!Boolean.TRUE.equals(body.drafts())) {
            throw ProblemException.badRequest(
                    "\"drafts\" must be true (all drafts), an array of keys, or an array of {\"key\", \"version\"}"
                            + " objects");
        }
        return new DraftWrite.Publish(namespace, List.copyOf(seen.values()));
    }

    /** Makes a write conditional on a claim, unless its number is 0. */
    public static ConfigWrite fenced(ConfigWrite write, int claim) {
        return claim == 0 ? write : new KeyClaims.Fenced(write, claim);
    }

    /** Returns whether drafts without a plan are rolled out if that is the default of their namespace. */
    static boolean followsPolicy(ReleaseRequest body) {
        if (body.rollout() != null && body.drafts() == null) {
            throw ProblemException.badRequest(
                    "\"rollout\" requires \"drafts\"; to roll out \"changes\", send them to .../rollouts");
        }
        return Objects.requireNonNullElse(body.rollout(), !body.signature().override());
    }

    /** Parses a draft reference: a key, optionally with the version that the caller reviewed. */
    private static DraftVersion draft(String namespace, Object given) {
        if (!(given instanceof Map)) {
            return new DraftVersion(key(namespace, String.valueOf(given)), DraftVersion.ANY);
        }
        ReleaseRequest.SeenDraft draft = MessageReader.request(given, ReleaseRequest.SeenDraft.class);
        return new DraftVersion(
                key(namespace, draft.key()), Objects.requireNonNullElse(draft.version(), DraftVersion.ANY));
    }

    public static List<KeyWrite> edits(String namespace, List<WantedChange> changes) {
        List<KeyWrite> edits = editsOfAnySize(namespace, changes);
        edits.forEach(ReleaseBody::checkSize);
        return edits;
    }

    static void checkSize(KeyWrite edit) {
        byte[] value = edit.value();
        if (value != null && value.length > VALUE_BYTES_MAX) {
            throw ProblemException.tooLarge("the value of key '" + edit.key().key() + "' is " + value.length
                    + " bytes, which exceeds the limit of " + VALUE_BYTES_MAX + " bytes");
        }
    }

    /** For a comparison with stored values, which are larger if a ZooKeeper client has written them. */
    static List<KeyWrite> editsOfAnySize(String namespace, List<WantedChange> changes) {
        if (changes.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"changes\" must be a non-empty array, for example {\"changes\": [{\"key\": \"pool.max\","
                            + " \"value\": \"30\"}]}");
        }
        List<KeyWrite> edits = new ArrayList<>(changes.size());
        Set<ConfigKey> seen = new HashSet<>();
        for (WantedChange change : changes) {
            KeyWrite edit = edit(namespace, change);
            if (!seen.add(edit.key())) {
                throw ProblemException.badRequest("duplicate key '" + edit.key().key() + "'");
            }
            edits.add(edit);
        }
        return edits;
    }

    private static KeyWrite edit(String namespace, WantedChange change) {
        Long version = change.ifVersion();
        return new KeyWrite(
                key(namespace, change.key()),
                value(change),
                version == null
                        ? WriteCondition.NONE
                        : version == 0 ? WriteCondition.ABSENT : WriteCondition.version(version.intValue()));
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
    private static byte @Nullable [] value(WantedChange change) {
        return change.value() != null
                ? change.value().getBytes(StandardCharsets.UTF_8)
                : change.valueBase64() != null ? decoded(change.key(), change.valueBase64()) : null;
    }

    private static byte[] decoded(String key, String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("\"valueBase64\" of key '" + key + "' is not valid Base64");
        }
    }
}
