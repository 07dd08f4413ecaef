package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.JsonHeaderCodec;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and encodes the drafts of a namespace. A draft is stored as a line of JSON, followed by a line feed and the
 * value unless it is a deletion. An approval is a child znode that names the transaction it approves, so editing the
 * draft invalidates it. Thread-safe.
 */
public record DraftStore(DataTree tree, String namespace) {
    /** The parent of each namespace's drafts. Only the server writes it. */
    public static final String ROOT = ReservedPath.DRAFTS;

    private static final String APPROVAL = "/approval";
    /** The only approval field that earlier releases read. They require a single approval. */
    private static final String LAST = "by";

    private static final String ALL = "all";
    /** Earlier releases derive the version from the znode, and so reuse it when a draft is replaced. */
    private static final String VERSION = "version";

    private static final String DECLINED_BY = "declinedBy";
    private static final String REASON = "reason";

    private static final int FORMAT = 1;

    /** A reviewer's rejection of one version of a draft. */
    public record Declined(String person, String reason) {}

    String path() {
        return ROOT + "/" + namespace;
    }

    static String path(ConfigKey key) {
        String history = key.historyPath();
        return ROOT + history.substring(ConfigKey.HISTORY.length());
    }

    static String approvalPath(ConfigKey key) {
        return path(key) + APPROVAL;
    }

    /** Returns null if there is no draft. */
    public @Nullable Draft get(ConfigKey key) {
        ZNode node = tree.node(path(key));
        return node == null ? null : draft(node);
    }

    /** Returns the draft in the znode with this name, or null if there is none. */
    public @Nullable Draft named(String znodeName) {
        ZNode node = tree.node(path() + "/" + znodeName);
        return node == null ? null : draft(node);
    }

    /** Returns all drafts, sorted by key. */
    public List<Draft> all() {
        return nodes().map(this::draft)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(draft -> draft.key().key()))
                .toList();
    }

    private Stream<ZNode> nodes() {
        return ConfigTree.children(tree.node(path()));
    }

    /** Returns the total size of all drafts except those for these keys. */
    long bytesExcluding(List<ConfigKey> keys) {
        return nodes().mapToLong(ZNode::dataLength).sum()
                - keys.stream()
                        .map(key -> tree.node(path(key)))
                        .filter(Objects::nonNull)
                        .mapToLong(ZNode::dataLength)
                        .sum();
    }

    public int count() {
        ZNode folder = tree.node(path());
        return folder == null ? 0 : folder.childCount();
    }

    private @Nullable Draft draft(ZNode node) {
        byte[] data = node.data();
        if (data == null) {
            return null;
        }
        JsonObject head = JsonHeaderCodec.header(data);
        if (head.getInteger("v", 0) != FORMAT) {
            return null;
        }
        return new Draft(
                new ConfigKey(namespace, head.getString("key", "")),
                JsonHeaderCodec.value(data),
                head.getInteger("base", 0),
                Identity.canonicalId(head.getString("author", "")),
                Identity.canonicalId(head.getString("person", "")),
                head.getString("comment", ""),
                head.getString("first", ""),
                node.mtime(),
                head.getInteger(VERSION, node.version() + 1),
                node.mzxid(),
                approvers(node));
    }

    /** Returns the review of this version of the draft, or an empty object. */
    private static JsonObject review(ZNode draft) {
        ZNode approval = draft.child(APPROVAL.substring(1));
        byte[] data = approval == null ? null : approval.data();
        JsonObject json = data == null ? new JsonObject() : new JsonObject(Buffer.buffer(data));
        return json.getString("draft", "").equals(Long.toString(draft.mzxid())) ? json : new JsonObject();
    }

    /** Returns null unless the latest review of the key's draft declined it. */
    public @Nullable Declined declined(ConfigKey key) {
        ZNode node = tree.node(path(key));
        JsonObject json = node == null ? new JsonObject() : review(node);
        return json.containsKey(DECLINED_BY)
                ? new Declined(json.getString(DECLINED_BY), json.getString(REASON, ""))
                : null;
    }

    /** Returns whether an approval znode declines its draft. */
    public static boolean isDecline(@Nullable ZNode approval) {
        byte[] data = approval == null ? null : approval.data();
        return data != null && new JsonObject(Buffer.buffer(data)).containsKey(DECLINED_BY);
    }

    /** Encodes a decline as an approval without approvers, which is how earlier releases read it. */
    static byte[] decline(Draft draft, Declined declined) {
        return new JsonObject()
                .put("v", FORMAT)
                .put(LAST, "")
                .put(ALL, new JsonArray())
                .put("draft", Long.toString(draft.id()))
                .put(DECLINED_BY, declined.person())
                .put(REASON, declined.reason())
                .toBuffer()
                .getBytes();
    }

    private static List<String> approvers(ZNode draft) {
        JsonObject json = review(draft);
        return json.getJsonArray(ALL, new JsonArray().add(json.getString(LAST, ""))).stream()
                .map(String::valueOf)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** @param draft its version is 0 if it is to be derived from the znode */
    public static byte[] encode(Draft draft) {
        byte[] value = draft.value();
        JsonObject head = new JsonObject()
                .put("v", FORMAT)
                .put("key", draft.key().key())
                .put("kind", value == null ? "DELETE" : "PUT")
                .put("base", draft.base())
                .put("author", draft.author())
                .put("person", draft.person())
                .put("comment", draft.comment());
        if (!draft.initialAudience().isEmpty()) {
            head.put("first", draft.initialAudience());
        }
        if (draft.version() != 0) {
            head.put(VERSION, draft.version());
        }
        return JsonHeaderCodec.encode(head, value);
    }

    /** @param isEnough whether no further approval is required */
    static byte[] approval(Draft draft, boolean isEnough) {
        List<String> all = draft.approvers();
        return new JsonObject()
                .put("v", FORMAT)
                .put(LAST, isEnough ? all.get(all.size() - 1) : "")
                .put(ALL, new JsonArray(all))
                .put("draft", Long.toString(draft.id()))
                .toBuffer()
                .getBytes();
    }
}
