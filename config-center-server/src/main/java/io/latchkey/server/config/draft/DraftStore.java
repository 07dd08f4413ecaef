package io.latchkey.server.config.draft;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.JsonHeaderCodec;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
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
    /** The single approver in a record of an earlier release, which lacks {@link #ALL}. */
    private static final String LAST = "by";

    private static final String ALL = "all";
    /** Absent from the records of earlier releases, whose version is that of the znode. */
    private static final String VERSION = "version";

    private static final String DECLINED_BY = "declinedBy";
    private static final String REASON = "reason";

    private static final String PARTIAL = "partial";
    private static final String REVISION = "revision";
    private static final String REQUEST = "request";
    private static final String EDITORS = "editors";
    private static final String SAVED_VERSION = "savedVersion";
    private static final int FORMAT = 1;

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

    /** Returns all requests by ID. It reads all drafts, so it must not run on an event loop. */
    public Map<String, ReviewRequest> requests() {
        return all().stream()
                .collect(Collectors.groupingBy(
                        Draft::request,
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), ReviewRequest::of)));
    }

    /** Returns the requests that these stored drafts belong to. Like {@link #requests}, it reads all drafts. */
    public List<ReviewRequest> requestsOf(List<Draft> drafts) {
        Map<String, ReviewRequest> all = drafts.isEmpty() ? Map.of() : requests();
        return drafts.stream()
                .map(Draft::request)
                .distinct()
                .map(id -> Objects.requireNonNull(all.get(id)))
                .toList();
    }

    public boolean requiresReview() {
        return NamespaceSettings.reviewingNamespace(tree, namespace) != null;
    }

    /** Returns the draft in the znode at this path, or null if the path is not that of a draft. */
    public static @Nullable Draft at(DataTree tree, String path) {
        return path.startsWith(ROOT + "/") && ZPath.depth(path) == ZPath.depth(ROOT) + 2
                ? new DraftStore(tree, ZPath.name(ZPath.parent(path))).named(ZPath.name(path))
                : null;
    }

    /** Returns whether a transaction rewrites the draft at this path only because it discards another draft. */
    public static boolean recordsDiscard(DataTree before, DataTree after, String path) {
        Draft was = at(before, path);
        Draft now = was == null ? null : at(after, path);
        return was != null
                && now != null
                && was.id() != now.id()
                && was.savedVersion() == now.membership().savedVersion();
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
        byte[] value = JsonHeaderCodec.value(data);
        ExpansionBudget.chargeCopy(data.length - (value == null ? 0 : value.length));
        return new Draft(
                new ConfigKey(namespace, head.getString("key", "")),
                value,
                head.getInteger("base", 0),
                Identity.canonicalId(head.getString("author", "")),
                Identity.canonicalId(head.getString("person", "")),
                head.getString("comment", ""),
                head.getString("first", ""),
                node.mtime(),
                head.getInteger(VERSION, node.version() + 1),
                node.mzxid(),
                membership(head, node),
                review(node));
    }

    private static Draft.Membership membership(JsonObject head, ZNode node) {
        List<Draft.Author> editors = head.getJsonArray(EDITORS, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .map(editor -> new Draft.Author(editor.getString("author"), editor.getString("person")))
                .toList();
        return new Draft.Membership(
                head.getString(REQUEST, derivedRequest(head, node)), editors, head.getInteger(SAVED_VERSION, 0));
    }

    /** Earlier releases store no ID. Drafts that were saved together share a transaction, but so do all drafts of a restored namespace. */
    private static String derivedRequest(JsonObject head, ZNode node) {
        return node.mzxid() + "-"
                + Integer.toHexString(Objects.hash(
                        Identity.canonicalId(head.getString("author", "")),
                        head.getString("comment", ""),
                        head.getString("first", "")));
    }

    private static DraftReview review(ZNode draft) {
        ZNode approval = draft.child(APPROVAL.substring(1));
        byte[] data = approval == null ? null : approval.data();
        JsonObject json = data == null ? new JsonObject() : new JsonObject(Buffer.buffer(data));
        if (approval == null || !json.getString("draft", "").equals(Long.toString(draft.mzxid()))) {
            return DraftReview.NONE;
        }
        return new DraftReview(
                names(json.getJsonArray(ALL, new JsonArray().add(json.getString(LAST, "")))),
                names(json.getJsonArray(PARTIAL, new JsonArray())),
                json.containsKey(DECLINED_BY)
                        ? new DraftReview.Declined(json.getString(DECLINED_BY), json.getString(REASON, ""))
                        : null,
                json.getString(REVISION, ""),
                approval.mzxid());
    }

    private static List<String> names(JsonArray stored) {
        return stored.stream()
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
        Draft.Membership membership = draft.membership();
        head.put(REQUEST, membership.request());
        if (!membership.editors().isEmpty()) {
            head.put(
                    EDITORS,
                    new JsonArray(membership.editors().stream()
                            .map(editor -> new JsonObject()
                                    .put("author", editor.name())
                                    .put("person", editor.person()))
                            .toList()));
        }
        if (membership.savedVersion() != 0) {
            head.put(SAVED_VERSION, membership.savedVersion());
        }
        return JsonHeaderCodec.encode(head, value);
    }

    static byte[] encodeReview(Draft draft, DraftReview review) {
        JsonObject json = new JsonObject()
                .put("v", FORMAT)
                .put(ALL, new JsonArray(review.approvers()))
                .put("draft", Long.toString(draft.id()))
                .put(REVISION, review.revision());
        if (!review.partial().isEmpty()) {
            json.put(PARTIAL, new JsonArray(review.partial()));
        }
        DraftReview.Declined declined = review.declined();
        if (declined != null) {
            json.put(DECLINED_BY, declined.person()).put(REASON, declined.reason());
        }
        return json.toBuffer().getBytes();
    }
}
