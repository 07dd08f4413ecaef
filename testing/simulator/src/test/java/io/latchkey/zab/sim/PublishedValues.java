package io.latchkey.zab.sim;

import io.latchkey.server.common.IpNetwork;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values of one namespace that were published to each address at each zxid, including those of gray releases. */
final class PublishedValues {
    static final String NAMESPACE = "orders";

    private static final String PATH = ConfigKey.namespacePath(NAMESPACE);
    private static final int SHOWN_CHARACTERS = 16;

    /** The tree after each transaction that changed the namespace or its gray releases. */
    private final TreeMap<Long, DataTree> trees = new TreeMap<>();

    private long lastZxid;

    /** Called after any server has applied a transaction. */
    void onApplied(DataTree tree) {
        if (tree.zxid() > lastZxid) {
            lastZxid = tree.zxid();
            if (lastChange(tree) == lastZxid || GrayReleaseStore.changedAt(tree, NAMESPACE) == lastZxid) {
                trees.put(lastZxid, tree);
            }
        }
    }

    /** Returns the zxid of the last change to a published value, or 0. */
    static long lastChange(DataTree tree) {
        ZNode histories = tree.node(ConfigKey.historyPath(NAMESPACE));
        return histories == null
                ? 0
                : ConfigTree.children(histories).mapToLong(ZNode::mzxid).max().orElse(0);
    }

    /** Returns the zxid of the last change of any kind up to this one, or 0. */
    long changedAt(long zxid) {
        return Objects.requireNonNullElse(trees.floorKey(zxid), 0L);
    }

    /** Returns the range that contains the addresses of a zone. */
    static String range(int zone) {
        return "10." + zone + ".0.0/16";
    }

    Map<String, String> at(long zxid, String address) {
        Map<String, String> values = new TreeMap<>();
        DataTree tree = trees.get(changedAt(zxid));
        ZNode namespace = tree == null ? null : tree.node(PATH);
        if (tree == null || namespace == null) {
            return values;
        }
        for (String key : namespace.childNames()) {
            set(values, key, Objects.requireNonNull(namespace.child(key)).data());
        }
        String range = range(Integer.parseInt(address.split("\\.", -1)[1]));
        GrayReleaseStore.read(tree, NAMESPACE).stream()
                .filter(release -> release.audience().addresses().contains(new IpNetwork(range)))
                .sorted(Comparator.comparingInt(GrayRelease::number))
                .flatMap(release -> release.items().stream())
                .forEachOrdered(item -> set(values, item.key().key(), item.value()));
        return values;
    }

    private static void set(Map<String, String> values, String key, byte @Nullable [] value) {
        if (value == null) {
            values.remove(key);
        } else {
            values.put(key, new String(value, StandardCharsets.UTF_8));
        }
    }

    /** Omits the padding of large values. */
    static String describe(Map<String, String> values) {
        Map<String, String> shown = new TreeMap<>(values);
        shown.replaceAll((key, value) -> value.substring(0, Math.min(value.length(), SHOWN_CHARACTERS)));
        return shown.toString();
    }
}
