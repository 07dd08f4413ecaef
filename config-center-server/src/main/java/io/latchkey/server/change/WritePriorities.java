package io.latchkey.server.change;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.runtime.WriteClassifier;
import io.latchkey.zab.runtime.WritePriority;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which writes may use the reserve above the data limit. Any write that is not listed here may not. */
public record WritePriorities(PendingStores stores) implements WriteClassifier {
    /** The maximum data length of a znode that may use the reserve. */
    private static final int SMALL_BYTES = 4 << 10;

    private static final String CONFIG = ConfigKey.ROOT + "/";
    private static final String ROLLOUTS = ReservedPath.ROLLOUTS + "/";

    /** The depth of {@code /latchkey/rollouts/NS/N}. */
    private static final int RECORD_DEPTH = 4;

    private static final Set<String> LOCK_ROOTS = Set.of("/locks", "/elections");

    /** Written when a key or namespace is deleted. */
    private static final List<String> DELETION_RECORDS =
            List.of(ConfigKey.HISTORY, ReservedPath.DELETED_KEYS, ReservedPath.REMOVED_NAMESPACES);

    /** Their data records the drafts that have ended and the namespaces that were purged. */
    private static final Set<String> DELETION_MARKS = Set.of(ReservedPath.DRAFTS, ReservedPath.DELETED_KEYS);

    /** Written for logins, audit records, forced releases, deadlock resolution and backups. */
    private static final List<String> ADMINISTRATION_RECORDS =
            List.of(ReservedPath.ACCESS, ReservedPath.FORCED_RELEASES, ReservedPath.DEADLOCKS, ReservedPath.BACKUP);

    @Override
    public WritePriority classify(Submission submission, DataTree before, DataTree.Applied applied, long bytesMax) {
        WritePriority priority = byKind(submission, before, applied);
        DataShortage shortage = new DataShortage(before, bytesMax);
        if (priority == WritePriority.DATA) {
            return shortage.isBystander(applied.changes()) ? WritePriority.BYSTANDER_DATA : priority;
        }
        return priority.isSessionScoped() && shortage.addsToLockFlood(applied.changes())
                ? WritePriority.DATA
                : priority;
    }

    private WritePriority byKind(Submission submission, DataTree before, DataTree.Applied applied) {
        WritePriority ofOperations = priority(submission.request(), before, applied.tree());
        WritePriority ofEffects = switch (ChangeEffects.urgency(
                stores, before, applied.tree(), applied.changes(), submission.caller(), submission.note())) {
            case ORDINARY -> WritePriority.DATA;
            case CORRECTION -> WritePriority.CORRECTION;
            case WITHDRAWAL -> WritePriority.WITHDRAWAL;
        };
        return ofEffects.compareTo(ofOperations) > 0 ? ofEffects : ofOperations;
    }

    private WritePriority priority(Request request, DataTree before, DataTree after) {
        return switch (request) {
            case Request.Multi(List<Request> ops) ->
                ops.stream().map(op -> priority(op, before, after)).reduce(WritePriority.LOCK, WritePriority::min);
            case Request.Create create -> priority(create);
            case Request.SetData set ->
                endsRollout(set.path(), before, after) || DraftStore.recordsDiscard(before, after, set.path())
                        ? WritePriority.DELETION
                        : priority(set, before.node(set.path()));
            case Request.Acquire acquire ->
                acquire.entries().stream()
                        .map(WritePriorities::priority)
                        .reduce(WritePriority.LOCK, WritePriority::min);
            case Request.TakePermits permits -> priority(permits.entry());
            case Request.SetAcl set -> MinHold.requestedBy(set) == null ? WritePriority.DATA : WritePriority.LOCK;
            case Request.OpenSession _, Request.Check _ -> WritePriority.LOCK;
            case Request.Delete _, Request.ReapContainer _ -> WritePriority.DELETION;
            case Request.Sync _,
                    Request.Refused _,
                    Request.AttachSession _,
                    Request.CloseSession _,
                    Request.ExpireSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _ -> WritePriority.DATA;
        };
    }

    /** The last event makes the record longer, which must not prevent the deletion that ends the rollout. */
    private boolean endsRollout(String path, DataTree before, DataTree after) {
        PendingChange change = path.startsWith(ROLLOUTS) && ZPath.depth(path) == RECORD_DEPTH
                ? stores.compare(before, after, path)
                : null;
        return change != null && change.step() == PendingChange.Step.ENDED;
    }

    private static WritePriority priority(Request.NewEntry entry) {
        return isSmall(entry.data()) && !entry.queue().startsWith(CONFIG) ? WritePriority.LOCK : WritePriority.DATA;
    }

    private static WritePriority priority(Request.Create create) {
        String path = create.path();
        if (isUnder(DELETION_RECORDS, path)) {
            return WritePriority.DELETION;
        } else if (!isSmall(create.data()) || path.length() > ZPath.LENGTH_MAX || path.startsWith(CONFIG)) {
            return WritePriority.DATA;
        } else if (path.startsWith(ReservedPath.SESSION_BINDING_PREFIX)) {
            return WritePriority.LOCK;
        } else if (create.mode() == CreateMode.EPHEMERAL_SEQUENTIAL) {
            return isLockEntry(path + "0000000000") ? WritePriority.LOCK : WritePriority.RECIPE_ENTRY;
        } else if (create.mode() == CreateMode.CONTAINER || LOCK_ROOTS.contains(path)) {
            return length(create.data()) == 0 ? WritePriority.LOCK_PARENT : WritePriority.DATA;
        }
        return isAdministration(path) ? WritePriority.ADMINISTRATION : WritePriority.DATA;
    }

    private static WritePriority priority(Request.SetData set, @Nullable ZNode node) {
        String path = set.path();
        if (path.startsWith(CONFIG)) {
            return set.data() == null ? WritePriority.DELETION : WritePriority.DATA; // Any new value adds a version.
        } else if (path.startsWith(ReservedPath.SESSION_BINDING_PREFIX)) {
            return WritePriority.LOCK;
        } else if (isAdministration(path)) {
            return isSmall(set.data()) ? WritePriority.ADMINISTRATION : WritePriority.DATA;
        } else if (DELETION_MARKS.contains(path) || (node != null && length(set.data()) <= node.dataLength())) {

            return WritePriority.DELETION;
        }
        boolean entry = node != null && node.kind() == NodeKind.EPHEMERAL && isLockEntry(path);
        return entry && isSmall(set.data()) ? WritePriority.LOCK : WritePriority.DATA;
    }

    private static boolean isAdministration(String path) {
        boolean settings = ZPath.isAtOrBelow(path, ReservedPath.NAMESPACE_SETTINGS)
                && ZPath.depth(path) <= 3; // Schemas are deeper.
        return settings || isUnder(ADMINISTRATION_RECORDS, path);
    }

    private static boolean isLockEntry(String path) {
        String name = ZPath.name(path);
        return EntryName.parse(name) != null || EntryName.isPermit(name);
    }

    private static boolean isUnder(List<String> roots, String path) {
        return roots.stream().anyMatch(root -> ZPath.isAtOrBelow(path, root));
    }

    private static boolean isSmall(byte @Nullable [] data) {
        return length(data) <= SMALL_BYTES;
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }
}
