package io.latchkey.server.change;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.runtime.WriteClassifier;
import io.latchkey.zab.runtime.WritePriority;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which ceiling applies to a write above the data limit. Any write that is not listed here is ordinary data. */
public record WritePriorities(PendingStores stores) implements WriteClassifier {
    /** The maximum data length of a znode that counts as part of a lock. */
    private static final int SMALL_BYTES = 4 << 10;

    private static final String CONFIG = ConfigKey.ROOT + "/";
    private static final String ROLLOUTS = ReservedPath.ROLLOUTS + "/";

    /** The depth of {@code /latchkey/rollouts/NS/N}. */
    private static final int RECORD_DEPTH = 4;

    private static final Set<String> LOCK_ROOTS = Set.of("/locks", "/elections");

    /** Written for deletions, sign-ins, the audit log, forced releases, deadlock resolution and backups. */
    private static final List<String> CLEANUP_RECORDS = List.of(
            ConfigKey.HISTORY,
            ReservedPath.DELETED_KEYS,
            ReservedPath.REMOVED_NAMESPACES,
            ReservedPath.ACCESS,
            ReservedPath.FORCED_RELEASES,
            ReservedPath.DEADLOCKS,
            ReservedPath.BACKUP);

    @Override
    public WritePriority classify(Submission submission, DataTree before, DataTree.Applied applied) {
        WritePriority ofOperations = priority(submission.request(), before, applied.tree());
        WritePriority ofEffects = switch (ChangeEffects.urgency(
                stores, before, applied.tree(), applied.changes(), submission.caller(), submission.note())) {
            case ORDINARY -> WritePriority.DATA;
            case CORRECTION -> WritePriority.CORRECTION;
            case WITHDRAWAL -> WritePriority.CLEANUP;
        };
        return ofEffects.compareTo(ofOperations) > 0 ? ofEffects : ofOperations;
    }

    /** The server submits the requests of an HTTP lease as its own, so only the session's binding reveals the client. */
    @Override
    public String credentialOf(Submission submission, DataTree before) {
        ZNode binding = before.node(SessionBinding.path(submission.sessionId()));
        return binding == null
                ? RequestAttribution.of(submission.caller()).principal()
                : Long.toHexString(binding.contentHash());
    }

    private WritePriority priority(Request request, DataTree before, DataTree after) {
        return switch (request) {
            case Request.Multi(List<Request> ops) ->
                ops.stream().map(op -> priority(op, before, after)).reduce(WritePriority.LOCK, WritePriority::min);
            case Request.Create create -> priority(create.path(), create.mode().kind(), create.data());
            case Request.SetData set -> priority(set, before, after);
            case Request.Acquire acquire ->
                acquire.entries().stream()
                        .map(WritePriorities::priority)
                        .reduce(WritePriority.LOCK, WritePriority::min);
            case Request.TakePermits permits -> priority(permits.entry());
            // The lock is already held, and its work must not run again for lack of an allowance.
            case Request.SetAcl set -> MinHold.requestedBy(set) == null ? WritePriority.DATA : WritePriority.CLEANUP;
            case Request.OpenSession _, Request.Check _ -> WritePriority.LOCK;
            case Request.Delete _, Request.ReapContainer _ -> WritePriority.CLEANUP;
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

    private WritePriority priority(Request.SetData set, DataTree before, DataTree after) {
        String path = set.path();
        ZNode node = before.node(path);
        if (path.startsWith(CONFIG)) {
            return set.data() == null ? WritePriority.CLEANUP : WritePriority.DATA; // Any new value adds a version.
        } else if (path.equals(ReservedPath.DRAFTS) // Records the drafts that have ended.
                || DraftStore.recordsDiscard(before, after, path)
                || endsRollout(path, before, after)
                || (node != null && length(set.data()) <= node.dataLength())) {
            return WritePriority.CLEANUP;
        }
        return priority(path, node == null ? NodeKind.PERSISTENT : node.kind(), set.data());
    }

    /** The last event makes the record longer, which must not prevent the deletion that ends the rollout. */
    private boolean endsRollout(String path, DataTree before, DataTree after) {
        PendingChange change = path.startsWith(ROLLOUTS) && ZPath.depth(path) == RECORD_DEPTH
                ? stores.compare(before, after, path)
                : null;
        return change != null && change.step() == PendingChange.Step.ENDED;
    }

    private static WritePriority priority(Request.NewEntry entry) {
        return priority(entry.queue(), NodeKind.EPHEMERAL, entry.data());
    }

    private static WritePriority priority(String path, NodeKind kind, byte @Nullable [] data) {
        if (kind != NodeKind.PERSISTENT || LOCK_ROOTS.contains(path)) {
            return length(data) <= SMALL_BYTES && !path.startsWith(CONFIG) ? WritePriority.LOCK : WritePriority.DATA;
        }
        // The settings limit the retention. Schemas are deeper.
        boolean settings = ZPath.isAtOrBelow(path, ReservedPath.NAMESPACE_SETTINGS) && ZPath.depth(path) <= 3;
        return settings || CLEANUP_RECORDS.stream().anyMatch(root -> ZPath.isAtOrBelow(path, root))
                ? WritePriority.CLEANUP
                : WritePriority.DATA;
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }
}
