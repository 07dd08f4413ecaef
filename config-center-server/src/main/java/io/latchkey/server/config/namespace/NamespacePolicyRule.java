package io.latchkey.server.config.namespace;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.server.config.validation.FormatSettings;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.NamespaceUse;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rejects changes that a namespace's settings forbid, over both HTTP and the client port: value changes that require
 * approved drafts or a rollout, and changes that would exceed an explicit or default limit (see {@link NamespaceQuota}).
 * Server-initiated changes, such as those at the end of a session, are exempt.
 */
public final class NamespacePolicyRule implements WriteRule {
    private final RateLimitedLogger log = new RateLimitedLogger(NamespacePolicyRule.class);
    private static final int NAMES_MAX = 1_000;

    private final ToLongFunction<DataTree> dataBytesMax;
    private final PendingStores stores;
    /** Cached by namespace, until any namespace's settings change. */
    private final Map<String, Requirements> cached = new HashMap<>();

    private @Nullable ZNode settings;

    /** @param dataBytesMax returns the capacity of a tree's members, as currently known to this server */
    public NamespacePolicyRule(ToLongFunction<DataTree> dataBytesMax, PendingStores stores) {
        this.stores = stores;
        this.dataBytesMax = dataBytesMax;
    }

    @Override
    public @Nullable ErrorCode validateOp(DataTree before, Txn op, Context context) {
        String path = path(op);
        if (path != null && context.caller().trusted() && isOutdated(before, path, context)) {
            return ErrorCode.BAD_VERSION;
        }
        ConfigKey key = path == null ? null : ConfigKey.fromPath(path);
        if (key != null) {
            NamespaceSettings settings = NamespaceSettings.of(before, key.namespace());
            if (settings.hasLimits() && exceeds(before, op, key.namespace(), settings)) {
                return ErrorCode.QUOTA_EXCEEDED;
            }
        }
        String namespace = key != null ? key.namespace() : path == null ? null : ConfigKey.namespaceAt(path);
        boolean server = context.caller().equals(Caller.SERVER);
        if (namespace == null
                || server
                || !affectsReaders(before, op)
                || ReleaseMetadata.of(context.caller()).reviewed()) {
            return null;
        }
        Requirements required = requirements(before, namespace);
        String because = required.review();
        if (because == null) {
            return required.rollout() != null ? rejectWithoutRollout(path, required.rollout()) : null;
        }
        log.warn(
                "review",
                "rejected a write to " + path + ": namespace " + because
                        + " requires review; see 'latchkey drafts --help'");
        return ErrorCode.NO_AUTH;
    }

    private ErrorCode rejectWithoutRollout(@Nullable String path, String namespace) {
        log.warn(
                "rollout",
                "rejected a write to " + path + ": namespace " + namespace
                        + " requires a rollout; see 'latchkey rollout --help'");
        return ErrorCode.NO_AUTH;
    }

    /**
     * Returns whether the formats, the review or rollout requirement or the set of rollouts have changed since the receiving server checked the request.
     * That server then checks it again.
     */
    private boolean isOutdated(DataTree before, String path, Context context) {
        String namespace = DataTree.namespaceOf(path);
        long checkedAt = namespace == null
                ? RequestMetadata.NOT_VALIDATED
                : RequestMetadata.of(context.caller()).validatedAt();
        if (namespace == null || checkedAt == RequestMetadata.NOT_VALIDATED) {
            return false;
        }
        Requirements required = requirements(before, namespace);
        ZNode review = settingsOf(before, required.review());
        ZNode policy = settingsOf(before, required.rollout());
        ZNode rollouts = before.node(ReservedPath.ROLLOUTS + "/" + namespace);
        // An earlier operation of this transaction may have made the change.
        LongPredicate isUnseen = zxid -> zxid > checkedAt && zxid != context.zxid();
        return isUnseen.test(FormatSettings.changedAt(before, namespace))
                || (review != null && isUnseen.test(review.mzxid()))
                || (policy != null && isUnseen.test(policy.mzxid()))
                || (rollouts != null && isUnseen.test(rollouts.stat().pzxid()));
    }

    @Override
    public @Nullable ErrorCode validateRequest(DataTree before, DataTree after, List<Change> changes, Context context) {
        if (!growsNamespace(changes)) {
            return null; // Most writes are for locks.
        }
        NamespaceQuota quota = NamespaceQuota.of(dataBytesMax.applyAsLong(after));
        String rejection = quota.rejectionReason(before, after, changes, false);
        if (rejection != null) {
            rejection =
                    switch (ChangeEffects.urgency(stores, before, after, changes, context.caller(), context.note())) {
                        case ORDINARY -> rejection;
                        case CORRECTION -> quota.rejectionReason(before, after, changes, true);
                        case WITHDRAWAL -> null;
                    };
        }
        if (rejection == null) {
            return null;
        }
        log.warn("room", "rejected a write: " + rejection);
        return ErrorCode.QUOTA_EXCEEDED;
    }

    private static boolean growsNamespace(List<Change> changes) {
        for (Change change : changes) {
            if (NamespaceQuota.grownNamespace(change) != null) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable ZNode settingsOf(DataTree tree, @Nullable String namespace) {
        return namespace == null ? null : tree.node(NamespaceSettings.path(namespace));
    }

    /** The namespaces whose settings impose each requirement, or null. */
    private record Requirements(
            @Nullable String review, @Nullable String rollout) {}

    /** Caches the result, because finding it may read the settings of all namespaces. */
    @SuppressWarnings("ReferenceEquality") // An unchanged subtree is the same object.
    private Requirements requirements(DataTree tree, String namespace) {
        ZNode now = tree.node(NamespaceSettings.ROOT);
        if (now != settings || cached.size() >= NAMES_MAX) {
            cached.clear();
            settings = now;
        }
        return cached.computeIfAbsent(
                namespace,
                name -> new Requirements(
                        NamespaceSettings.reviewingNamespace(tree, name),
                        name.isEmpty() ? null : NamespaceSettings.rolloutNamespace(tree, name)));
    }

    /** Returns the path that the operation modifies, or null. */
    public static @Nullable String path(Txn op) {
        return switch (op) {
            case Txn.Create create -> create.path();
            case Txn.SetData set -> set.path();
            case Txn.SetAcl set -> set.path();
            case Txn.Delete delete -> delete.path();
            case Txn.Noop _,
                    Txn.Multi _,
                    Txn.Extended _,
                    Txn.OpenSession _,
                    Txn.AttachSession _,
                    Txn.CloseSession _,
                    Txn.CloseCrowdedSession _,
                    Txn.Failed _ -> null;
        };
    }

    /** An ACL, including that of a new folder, can also hide values from clients. */
    private static boolean affectsReaders(DataTree before, Txn op) {
        return switch (op) {
            case Txn.Create create ->
                create.data() != null || !create.acl().stream().anyMatch(NamespacePolicyRule::isWorldReadable);
            case Txn.SetData _ -> true;
            // One team's review must not prevent the repair of the shared root.
            case Txn.SetAcl set ->
                !set.path().equals(ConfigKey.ROOT) || !set.acl().equals(Acl.OPEN);
            case Txn.Delete(String path) -> {
                ZNode node = before.node(path);
                yield node != null && node.data() != null;
            }
            case Txn.Noop _,
                    Txn.Multi _,
                    Txn.Extended _,
                    Txn.OpenSession _,
                    Txn.AttachSession _,
                    Txn.CloseSession _,
                    Txn.CloseCrowdedSession _,
                    Txn.Failed _ -> false;
        };
    }

    private static boolean isWorldReadable(Acl acl) {
        return acl.id().equals(Id.ANYONE) && (acl.perms() & Acl.READ) != 0;
    }

    private static boolean exceeds(DataTree before, Txn op, String namespace, NamespaceSettings settings) {
        NamespaceUse use = before.namespaceUse(namespace);
        if (op instanceof Txn.Delete || op instanceof Txn.SetAcl) {
            return false;
        }
        boolean creates = op instanceof Txn.Create;
        byte[] data = op instanceof Txn.Create create ? create.data() : ((Txn.SetData) op).data();
        ZNode was = creates ? null : before.node(((Txn.SetData) op).path());
        long more = (data == null ? 0L : data.length) - (was == null ? 0 : was.dataLength());
        // The count includes the namespace's own znode.
        return (creates && settings.nodes() > 0 && use.nodes() > settings.nodes())
                || (more > 0 && settings.bytes() > 0 && use.bytes() + more > settings.bytes());
    }
}
