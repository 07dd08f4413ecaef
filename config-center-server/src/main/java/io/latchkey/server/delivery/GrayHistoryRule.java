package io.latchkey.server.delivery;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.history.ChangeAttribution;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records each start, change, abort and promotion of a gray release in the transaction that causes it. This includes
 * gray releases that start from drafts, and those that are deleted or restored with their namespace.
 */
public final class GrayHistoryRule implements WriteRule {
    private static final String RELEASES = GrayReleaseStore.ROOT + "/";

    /** Exceeds the number of events in one transaction, so a lowered limit is reached gradually. */
    private static final int EVICTIONS_MAX = 2 * GrayWrite.RELEASES_MAX;

    @Override
    public List<Txn> finalTxns(DataTree before, Supplier<DataTree> after, List<Change> changes, Context context) {
        Set<String> namespaces = GrayReleaseStore.touched(changes);
        if (namespaces.isEmpty()) {
            return List.of();
        }
        List<Txn> txns = new ArrayList<>();
        for (String namespace : new TreeSet<>(namespaces)) {
            append(before, namespace, events(before, after.get(), namespace, changes, context), context, txns);
        }
        if (!txns.isEmpty() && before.node(ReservedPath.GRAY_HISTORY) == null) {
            txns.add(0, directory(ReservedPath.GRAY_HISTORY));
        }
        return txns;
    }

    /** Returns the events that a transaction causes in a namespace. */
    public static List<GrayEvent> events(
            DataTree before, DataTree after, String namespace, List<Change> changes, Context context) {
        String parent = RELEASES + namespace;
        Map<String, Change> last = new LinkedHashMap<>();
        for (Change change : changes) {
            if (change instanceof Change.OfNode node
                    && node.path().startsWith(parent + "/")
                    && ZPath.parent(node.path()).equals(parent)) {
                last.put(node.path(), change);
            }
        }
        List<GrayEvent> events = new ArrayList<>();
        last.forEach((path, change) -> {
            GraySummary was = summary(before, namespace, path);
            GraySummary now = summary(after, namespace, path);
            if (now != null && was == null) {
                events.add(event(GrayEvent.Action.STARTED, now, null, 0, context));
            } else if (now != null && was != null && !now.audience().equals(was.audience())) {
                events.add(event(GrayEvent.Action.CHANGED, now, was.audience(), 0, context));
            } else if (was != null && change instanceof Change.Deleted deleted) {
                events.add(
                        GrayReleaseStore.isPromoted(deleted.was())
                                ? event(
                                        GrayEvent.Action.PROMOTED,
                                        was,
                                        null,
                                        release(before, after, namespace, changes),
                                        context)
                                : event(GrayEvent.Action.ABORTED, was, null, 0, context));
            }
        });
        return events;
    }

    private static GrayEvent event(
            GrayEvent.Action action, GraySummary gray, @Nullable GrayTargeting previous, int release, Context context) {
        return new GrayEvent(
                action,
                gray,
                previous,
                release,
                ChangeAttribution.author(context, 0),
                ChangeAttribution.comment(context),
                context.zxid(),
                context.timeMs());
    }

    private static @Nullable GraySummary summary(DataTree tree, String namespace, String path) {
        ZNode node = tree.node(path);
        GrayRelease release = node == null ? null : GrayReleaseStore.stored(node, namespace, ZPath.name(path));
        return node == null || release == null ? null : GraySummary.of(release, node);
    }

    /** The number of the release that this transaction creates; 0 if all values were already published. */
    private static int release(DataTree before, DataTree after, String namespace, List<Change> changes) {
        boolean changed = KeyChange.touched(changes).stream()
                .anyMatch(key -> new ConfigTree(before).version(key) != new ConfigTree(after).version(key));
        return changed ? HistoryLayout.next(ReleaseStore.newest(before, namespace)) : 0;
    }

    /** Events are retained like the releases of the namespace, but only evicted when another one is recorded. */
    private static void append(
            DataTree before, String namespace, List<GrayEvent> events, Context context, List<Txn> txns) {
        if (events.isEmpty()) {
            return;
        }
        String path = GrayHistory.path(namespace);
        if (before.node(path) == null) {
            txns.add(directory(path));
        }
        GrayHistory history = new GrayHistory(before, namespace);
        long newest = history.newest();
        for (GrayEvent event : events) {
            // The empty ACL hides key names from ZooKeeper clients, which the ACLs of the keys may exclude.
            txns.add(new Txn.Create(path + "/" + ++newest, event.encode(), List.of(), NodeKind.PERSISTENT, 0));
        }
        NamespaceSettings settings = NamespaceSettings.of(before, namespace);
        int kept = settings.releases() == 0 ? ReleaseStore.DEFAULT_RETAINED : settings.releases();
        long fromMs =
                settings.releaseDays() == 0 ? 0 : context.timeMs() - TimeUnit.DAYS.toMillis(settings.releaseDays());
        for (long id = history.oldest(); id < history.oldest() + EVICTIONS_MAX; id++) {
            ZNode node = history.node(id);
            if (node == null || (id > newest - kept && node.ctime() >= fromMs)) {
                return;
            }
            txns.add(new Txn.Delete(path + "/" + id));
        }
    }

    private static Txn directory(String path) {
        return new Txn.Create(path, null, ConfigTree.WORLD_READS, NodeKind.PERSISTENT, 0);
    }
}
