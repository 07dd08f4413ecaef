package io.latchkey.server.lock;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.lock.Deadlock.Wait;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Breaks a deadlock if one of its sessions has agreed that its wait may be aborted. The entry's name signals this, as
 * in {@code _c_UUID-victim-lock-0000000042}. Among several candidates, the most recent wait is aborted. One transaction
 * checks that the cycle still exists, deletes the entry and stores the reason, which the client looks up by its fencing
 * token. Runs only on the leader. Confined to one event loop.
 */
final class DeadlockBreaker {
    /** The parent of the reasons, each named by the deleted entry's fencing token. */
    static final String PATH = ReservedPath.DEADLOCKS;

    private static final Logger log = LoggerFactory.getLogger(DeadlockBreaker.class);
    private static final List<Acl> READ_ONLY = List.of(new Acl(Acl.READ, Id.ANYONE));
    private static final Pattern VICTIM =
            Pattern.compile("_c_[0-9a-f-]{36}-(delay\\d{1,5}-)?" + EntryName.VICTIM + ".*");

    private final LocalTreeView view;
    /** The fencing tokens of entries whose deletion is in flight. */
    private final Set<Long> pendingDeletions = new HashSet<>();

    DeadlockBreaker(LocalTreeView view) {
        this.view = view;
    }

    /** Breaks the deadlocks that have a victim, unless that is already in progress. */
    void breakDeadlocks(List<Deadlock> deadlocks) {
        if (!view.state().serving() || view.state().role() != Role.LEADING) {
            return;
        }
        for (Deadlock deadlock : deadlocks) {
            Wait victim = victim(deadlock);
            if (victim != null && pendingDeletions.add(victim.token())) {
                breakDeadlocks(deadlock, victim);
            }
        }
    }

    static @Nullable Wait victim(Deadlock deadlock) {
        return deadlock.waits().stream()
                .filter(wait -> VICTIM.matcher(wait.entry()).matches())
                .max(Comparator.comparingLong(Wait::token))
                .orElse(null);
    }

    private void breakDeadlocks(Deadlock deadlock, Wait victim) {
        DataTree tree = view.tree();
        String entry = ZPath.child(victim.lock(), victim.entry());
        ZNode node = tree.node(entry);
        if (node == null || node.czxid() != victim.token()) {
            pendingDeletions.remove(victim.token());
            return; // The entry is already gone.
        }
        byte[] reason = deadlock.describe().getBytes(StandardCharsets.UTF_8);
        Request.Create record = new Request.Create(reasonPath(node.czxid()), reason, READ_ONLY, CreateMode.PERSISTENT);
        List<Request> ops = new ArrayList<>(cycleChecks(deadlock));
        ops.add(new Request.Delete(entry, node.version()));
        ops.addAll(ForcedReleases.appending(tree, record));
        view.submit(Submission.ofServer(new Request.Multi(ops))).onComplete(done -> {
            // If this failed, the next check finds the deadlock again and retries.
            pendingDeletions.remove(victim.token());
            if (done.succeeded() && done.result().result().error() == ErrorCode.OK) {
                log.warn(
                        "canceled the lock request of session 0x{} for {} to break a deadlock",
                        Long.toHexString(victim.session()),
                        ForcedReleases.printable(victim.lock()));
            }
        });
    }

    /** A queue never changes its order, so the cycle exists for as long as all of its entries do. */
    private static List<Request.Check> cycleChecks(Deadlock deadlock) {
        return deadlock.waits().stream()
                .flatMap(wait -> Stream.of(wait.entry(), wait.blocker()).map(name -> ZPath.child(wait.lock(), name)))
                .map(path -> new Request.Check(path, Request.ANY_VERSION))
                .toList();
    }

    /**
     * Returns the path of the reason for deleting the entry with this token. All names have the same length, so they
     * sort by age.
     */
    static String reasonPath(long token) {
        return String.format(Locale.ROOT, "%s/%020d", PATH, token);
    }
}
