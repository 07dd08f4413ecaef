package io.latchkey.server.config.history;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.Approval;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.Effect;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.namespace.NamespacePolicyRule;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records a release for each namespace that a transaction changes, in the same transaction and regardless of the
 * client. It reads the revisions that {@link io.latchkey.server.config.history.RevisionRule} adds, so the two rules must be
 * used together.
 *
 * @param retained the number of releases to retain per namespace
 */
public record ReleaseRule(int retained, PendingStores stores) implements WriteRule {
    /** More than one release is evicted after the limit has been lowered. */
    private static final int EVICTION_BATCH_MAX = 10;

    /** Creates a rule for transactions that involve no gray release or rollout. */
    public ReleaseRule(int retained) {
        this(retained, new PendingStores(new DraftRecords()));
    }

    /** A rollback to an earlier state must be based on the latest release. */
    @Override
    public @Nullable ErrorCode validateOp(DataTree before, Txn op, Context context) {
        String path = op instanceof Txn.SetAcl ? null : NamespacePolicyRule.path(op);
        ConfigKey key = path == null || context.caller().metadata().isEmpty() ? null : ConfigKey.fromPath(path);
        int latest = key == null
                ? ReleaseMetadata.ANY
                : ReleaseMetadata.of(context.caller()).latest();
        return key == null || latest == ReleaseMetadata.ANY || latest == ReleaseStore.newest(before, key.namespace())
                ? null
                : ErrorCode.BAD_VERSION;
    }

    @Override
    public List<Txn> finalTxns(DataTree before, Supplier<DataTree> after, List<Change> changes, Context context) {
        Map<String, Release> releases = releases(stores, before, after, changes, context);
        if (releases.isEmpty()) {
            return List.of();
        }
        List<Txn> txns = new ArrayList<>(2);
        if (before.node(ReleaseStore.ROOT) == null) {
            txns.add(folder(ReleaseStore.ROOT));
        }
        ConfigTree then = new ConfigTree(after.get());
        releases.forEach((namespace, release) -> txns.addAll(record(before, then, namespace, release)));
        return txns;
    }

    /** Returns the releases that a transaction creates, by namespace. */
    public static Map<String, Release> releases(
            PendingStores stores, DataTree before, Supplier<DataTree> after, List<Change> changes, Context context) {
        Set<ConfigKey> touched = KeyChange.touched(changes);
        if (touched.isEmpty()) {
            return Map.of();
        }
        Map<String, List<Release.Item>> items = new LinkedHashMap<>(2);
        ConfigTree then = new ConfigTree(after.get());
        for (ConfigKey key : touched) {
            int version = then.version(key);
            int was = new ConfigTree(before).version(key);
            if (version != was) {
                // A history that has restarted stores the previous value as version 0.
                int previous = version == 1 ? 0 : was;
                items.computeIfAbsent(key.namespace(), namespace -> new ArrayList<>(1))
                        .add(new Release.Item(key.key(), version, previous, !then.has(key)));
            }
        }
        Map<String, Release> releases = new LinkedHashMap<>(2);
        // Scanned once, because one transaction can change thousands of namespaces.
        long endedOwner = endedOwner(changes);
        Map<String, Approval> approvals = new HashMap<>(2);
        Set<PendingChange> sources = Collections.newSetFromMap(new IdentityHashMap<>(2));
        boolean rollback = ReleaseMetadata.of(context.caller()).isRollback();
        for (Effect effect : new ChangeEffects(stores, before, then.tree(), changes, rollback).effects()) {
            PendingChange source = effect.source();
            if (source != null && sources.add(source)) {
                approvals.merge(source.namespace(), source.provenance().approval(), Approval::and);
            }
        }
        for (Map.Entry<String, List<Release.Item>> changed : items.entrySet()) {
            String namespace = changed.getKey();
            int number = HistoryLayout.next(ReleaseStore.newest(before, namespace));
            Approval approval =
                    withOverride(approvals.getOrDefault(namespace, Approval.NONE), before, namespace, context);
            releases.put(namespace, release(number, changed.getValue(), approval, endedOwner, context));
        }
        return releases;
    }

    /** @param stored the review of the drafts, gray release or schedule that the transaction publishes */
    private static Approval withOverride(Approval stored, DataTree before, String namespace, Context context) {
        if (!ReleaseMetadata.of(context.caller()).overridden()) {
            return stored;
        }
        boolean rolloutOnly = NamespaceSettings.reviewingNamespace(before, namespace) == null
                && (stored.rolloutWaived()
                        || NamespaceSettings.rolloutPolicy(before, namespace).required());
        return stored.and(
                Approval.override(RequestAttribution.of(context.caller()).principal())
                        .limitedTo(!rolloutOnly, rolloutOnly));
    }

    private static Release release(
            int number, List<Release.Item> items, Approval approval, long endedOwner, Context context) {
        ReleaseMetadata mark = ReleaseMetadata.of(context.caller());
        boolean rollback =
                mark.isRollback() || (context.note() != null && context.note().restores() > 0);
        return new Release(
                number,
                Release.ReleaseType.of(rollback, approval.isOverridden()),
                ChangeAttribution.author(context, endedOwner),
                ChangeAttribution.comment(context),
                context.timeMs(),
                context.zxid(),
                mark.restores(),
                items,
                0,
                approval);
    }

    private List<Txn> record(DataTree before, ConfigTree after, String namespace, Release release) {
        List<Txn> txns = new ArrayList<>(3);
        String path = ReleaseStore.path(namespace);
        ZNode releases = before.node(path);
        if (release.number() == 1) {
            HistoryUpdate.deleteWithChildren(path, releases, txns);
            txns.add(folder(path));
        }
        List<Acl> readers = readers(after, namespace, release.items());
        byte[] line = release.encode();
        txns.add(new Txn.Create(path + "/" + release.number(), line, readers, NodeKind.PERSISTENT, 0));
        if (releases != null && release.number() > 1) {
            dropOldest(releases, path, release, NamespaceSettings.of(before, namespace), txns);
        }
        return txns;
    }

    private void dropOldest(ZNode releases, String path, Release newest, NamespaceSettings settings, List<Txn> txns) {
        int keep = settings.releases() == 0 ? retained : settings.releases();
        long fromMs =
                settings.releaseDays() == 0 ? 0 : newest.timeMs() - TimeUnit.DAYS.toMillis(settings.releaseDays());
        int oldest = newest.number() - releases.childCount();
        for (int number = oldest; number < oldest + EVICTION_BATCH_MAX && number < newest.number(); number++) {
            ZNode release = releases.child(Integer.toString(number));
            if (number > newest.number() - keep && (release == null || release.ctime() >= fromMs)) {
                return;
            }
            txns.add(new Txn.Delete(path + "/" + number));
        }
    }

    private static Txn folder(String path) {
        return new Txn.Create(path, null, ConfigTree.WORLD_READS, NodeKind.PERSISTENT, 0);
    }

    /** Returns the revisions' common readers if their ACLs are identical, and otherwise no readers. */
    private static List<Acl> readers(ConfigTree after, String namespace, List<Release.Item> items) {
        List<Acl> readers = null;
        for (Release.Item item : items) {
            String path = new ConfigKey(namespace, item.key()).revisionPath(item.version());
            ZNode revision = after.tree().node(path);
            List<Acl> acl = revision == null ? List.of() : revision.acl();
            if (readers != null && !readers.equals(acl)) {
                return List.of();
            }
            readers = acl;
        }
        return readers == null ? List.of() : readers;
    }

    /** Returns the session whose end deleted the keys, or 0 for any other change. */
    private static long endedOwner(List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.SessionClosed closed) {
                return closed.id();
            }
        }
        return 0;
    }
}
