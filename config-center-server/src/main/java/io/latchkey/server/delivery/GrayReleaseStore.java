package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.JsonHeaderCodec;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.namespace.NamespaceMetadataWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and encodes each namespace's gray releases. A release is stored as a line of JSON with one child per key. A
 * child holds a line of JSON, followed by a line feed and the value unless it is a deletion. Parsed releases are cached
 * until they change. Thread-safe.
 */
public final class GrayReleaseStore {
    /** The parent of each namespace's gray releases. Only the server writes it. */
    static final String ROOT = NamespaceMetadataWrite.GRAY;

    private static final String BELOW = ROOT + "/";
    private static final int FORMAT = 1;

    /** The stored format of a gray release that lists instance names. */
    private static final int FORMAT_WITH_INSTANCES = 2;

    private static final String PROMOTED = "promoted";
    private static final String ROLLOUT = "rollout";
    private static final String ATTEMPT = "attempt";
    /** Orders releases by precedence, highest first. */
    private static final Comparator<GrayRelease> ORDER = Comparator.comparingInt(GrayRelease::priority)
            .thenComparingInt(GrayRelease::number)
            .reversed();

    private final Map<String, CachedReleases> cache = new ConcurrentHashMap<>();

    private record CachedReleases(ZNode node, List<GrayRelease> releases) {}

    static String path(String namespace) {
        return BELOW + namespace;
    }

    static String path(String namespace, int number) {
        return path(namespace) + "/" + number;
    }

    /** Returns the namespaces whose gray releases a transaction changed. */
    public static Set<String> touched(List<Change> changes) {
        Set<String> touched = Set.of();
        for (Change change : changes) {
            // Every change to a gray release also sets the data of its folder.
            String path = switch (change) {
                case Change.DataChanged changed -> changed.path();
                case Change.Created created -> created.path();
                case Change.Deleted _,
                        Change.AclChanged _,
                        Change.SessionOpened _,
                        Change.SessionAttached _,
                        Change.SessionClosed _ -> "";
            };
            if (path.startsWith(BELOW) && path.indexOf('/', BELOW.length()) < 0) {
                touched = touched.isEmpty() ? new HashSet<>() : touched;
                touched.add(path.substring(BELOW.length()));
            }
        }
        return touched;
    }

    /** Returns the zxid of the last change, or 0 if there has never been a gray release. */
    public static long changedAt(DataTree tree, String namespace) {
        ZNode node = tree.node(path(namespace));
        return node == null ? 0 : node.mzxid();
    }

    /** Returns whether a different value has been published for the key since the release started. */
    public static boolean isOutdated(ConfigTree config, GrayRelease release, GrayRelease.Item item) {
        if (item.base() != GrayRelease.Item.ANY) {
            return item.base() != config.liveVersion(item.key());
        }
        Revision newest = config.newest(item.key());
        ZNode node = config.tree().node(path(item.key().namespace(), release.number()));
        return newest != null && node != null && newest.zxid() > node.stat().czxid();
    }

    /** Returns a key that was written after the release started, even with an unchanged value, or null if none was. */
    public static @Nullable String rewrittenKey(ConfigTree config, GrayRelease release) {
        for (GrayRelease.Item item : release.items()) {
            ZNode key = config.tree().node(item.key().path());
            ZNode gray = config.tree().node(path(item.key().namespace(), release.number()));
            boolean rewritten = key != null && key.data() != null && gray != null && key.mzxid() > gray.czxid();
            if (rewritten || isOutdated(config, release, item)) {
                return item.key().key();
            }
        }
        return null;
    }

    /** Returns the version of the release's audience, for conditional updates, or 0 if the release has ended. */
    public static int version(DataTree tree, String namespace, int number) {
        return new ConfigTree(tree).writeCount(path(namespace, number));
    }

    /** Returns the releases in order of precedence. */
    @SuppressWarnings("ReferenceEquality") // An unchanged znode is the same object.
    public List<GrayRelease> of(DataTree tree, String namespace) {
        ZNode node = tree.node(path(namespace));
        if (node == null) {
            cache.remove(namespace);
            return List.of();
        }
        CachedReleases before = cache.get(namespace);
        if (before == null || before.node() != node) {
            before = new CachedReleases(node, read(tree, node, namespace));
            cache.put(namespace, before);
        }
        return before.releases();
    }

    public static List<GrayRelease> read(DataTree tree, String namespace) {
        ZNode node = tree.node(path(namespace));
        return node == null ? List.of() : read(tree, node, namespace);
    }

    private static List<GrayRelease> read(DataTree tree, ZNode folder, String namespace) {
        List<GrayRelease> all = new ArrayList<>();
        for (String name : folder.childNames()) {
            ZNode node = folder.child(name);
            GrayRelease release = node == null ? null : release(tree, node, namespace, name);
            if (release != null) {
                all.add(release);
            }
        }
        all.sort(ORDER);
        return List.copyOf(all);
    }

    /** Returns the release as it is delivered. A restored rollout may have been rolled back after the backup was taken. */
    static @Nullable GrayRelease release(DataTree tree, ZNode node, String namespace, String name) {
        GrayRelease release = stored(node, namespace, name);
        return release != null && release.rollout() != 0 && RestoreMarker.isRestored(tree, release.zxid())
                ? release.withAudience(GrayTargeting.NO_INSTANCES)
                : release;
    }

    /** Returns the release as it was last written. The history needs this, because a restore is not one of its events. */
    static @Nullable GrayRelease stored(ZNode node, String namespace, String name) {
        byte[] data = node.data();
        JsonObject json = data == null ? new JsonObject() : new JsonObject(Buffer.buffer(data));
        int format = json.getInteger("v", 0);
        if (format != FORMAT && format != FORMAT_WITH_INSTANCES) {
            return null;
        }
        List<GrayRelease.Item> items = ConfigTree.children(node)
                .map(ZNode::data)
                .filter(Objects::nonNull)
                .map(item -> item(namespace, item))
                .sorted(Comparator.comparing(item -> item.key().key()))
                .toList();
        return new GrayRelease(
                Integer.parseInt(name),
                GrayTargeting.of(json),
                json.getInteger("priority", 0),
                Provenance.decode(json),
                node.ctime(),
                node.mzxid(),
                items,
                json.getInteger(ROLLOUT, 0),
                json.getString(ATTEMPT, ""));
    }

    private static GrayRelease.Item item(String namespace, byte[] data) {
        JsonObject head = JsonHeaderCodec.header(data);
        return new GrayRelease.Item(
                new ConfigKey(namespace, head.getString("key", "")),
                JsonHeaderCodec.value(data),
                head.getInteger("base", GrayRelease.Item.ANY));
    }

    /** Omits the number and times, which the znode supplies, and the values, which are in its children. */
    static byte[] encode(GrayRelease release) {
        JsonObject json = release.audience()
                .storedJson()
                .put(
                        "v",
                        release.audience().instances().isEmpty() && release.rollout() == 0
                                ? FORMAT
                                : FORMAT_WITH_INSTANCES)
                .put("priority", release.priority());
        if (release.rollout() != 0) {
            json.put(ROLLOUT, release.rollout());
        }
        if (!release.attempt().isEmpty()) {
            json.put(ATTEMPT, release.attempt());
        }
        return release.provenance().addTo(json).toBuffer().getBytes();
    }

    /** The record that a promotion writes just before it deletes the znode, so that it differs from an abort. */
    static byte[] encodePromoted(GrayRelease release) {
        return new JsonObject(Buffer.buffer(encode(release)))
                .put(PROMOTED, true)
                .toBuffer()
                .getBytes();
    }

    /** Returns whether a rollout controls the gray release in this znode. */
    public static boolean belongsToRollout(ZNode node) {
        byte[] data = node.data();
        return data != null && new JsonObject(Buffer.buffer(data)).containsKey(ROLLOUT);
    }

    static boolean isPromoted(ZNode node) {
        byte[] data = node.data();
        return data != null && new JsonObject(Buffer.buffer(data)).getBoolean(PROMOTED, false);
    }

    static byte[] encode(GrayRelease.Item item) {
        JsonObject head = new JsonObject().put("key", item.key().key()).put("base", item.base());
        return JsonHeaderCodec.encode(head, item.value());
    }
}
