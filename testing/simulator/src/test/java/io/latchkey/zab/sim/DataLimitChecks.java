package io.latchkey.zab.sim;

import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.ZNode;
import java.util.List;

/** Checks that the leader enforces the data limit, and that sessions and locks keep working once it is reached. */
final class DataLimitChecks {
    private static final String CHECKER = "DataLimit";

    /** An upper bound for the growth that one request of any workload causes. */
    private static final int REQUEST_BYTES_MAX = 32 << 10;

    /** The same for a session or a minimum hold. */
    private static final int LOCK_BYTES_MAX = 4 << 10;

    private final Simulation sim;
    private final Verdict verdict;

    /** The last transaction after which the cluster was not full. */
    private long notFullZxid;

    DataLimitChecks(Simulation sim) {
        this.sim = sim;
        verdict = new Verdict(sim.clock());
    }

    /** Checks a request that was rejected in this tree. */
    void onRejected(Submission submission, long timeMs, DataTree tree) {
        observe(tree);
        Request request = submission.request();
        sim.rareStates().saw(RareState.DATA_LIMIT_REACHED);
        long bytes = tree.memoryBytes();
        long limit = sim.limits().dataBytesMax();
        // A session belongs to no consumer yet, so only the ceiling rejects it.
        boolean justified = request instanceof Request.OpenSession || MinHold.requestedBy(request) != null
                ? bytes + LOCK_BYTES_MAX > limit / 100 * 120
                : bytes + REQUEST_BYTES_MAX > limit && !(request instanceof Request.CloseSession);
        verdict.that(
                justified, CHECKER, () -> request + " was rejected with " + bytes + " of " + limit + " bytes used");
        if (request instanceof Request.Acquire acquire) {
            checkAllowanceWasUsed(submission, acquire.entries().getFirst().queue(), timeMs, tree);
        } else if (request instanceof Request.TakePermits permits) {
            checkAllowanceWasUsed(submission, permits.entry().queue(), timeMs, tree);
        }
    }

    /** The consumer is a top-level znode, which has added at most what was written since the cluster became full. */
    private void checkAllowanceWasUsed(Submission submission, String queue, long timeMs, DataTree tree) {
        DataTree after = new Preparer(List.of())
                .prepare(tree, tree.zxid() + 1, 1, 0, timeMs, submission)
                .applied()
                .tree();
        long percent = sim.limits().dataBytesMax() / 100;
        boolean sharesWithWrites = after.sessionScopedBytes() > 10 * percent && tree.memoryBytes() <= 110 * percent;
        long room = (sharesWithWrites ? 110 : 125) * percent - after.memoryBytes();
        long allowance = Math.min(2 * percent, room / 4);
        String consumer = queue.substring(0, queue.indexOf('/', 1));
        boolean sharesWithAllNew = after.node(consumer).stat().czxid() > notFullZxid;
        long added = bytesWrittenWhileFull(after, sharesWithAllNew ? "/" : consumer);
        verdict.that(
                added > allowance,
                CHECKER,
                () -> submission.request() + " was rejected with " + added + " of an allowance of " + allowance);
    }

    private long bytesWrittenWhileFull(DataTree tree, String path) {
        ZNode node = tree.node(path);
        // A minimum hold changes the ACL, which has no zxid.
        boolean written = node.stat().mzxid() > notFullZxid || node.stat().aversion() > 0;
        long bytes = written ? DataTree.memoryBytes(path.length(), ZPath.name(path), node) : 0;
        for (String child : node.childNames()) {
            bytes += bytesWrittenWhileFull(tree, (path.equals("/") ? "" : path) + "/" + child);
        }
        return bytes;
    }

    private void observe(DataTree tree) {
        if (tree.memoryBytes() <= sim.limits().dataBytesMax() / 100 * 98) {
            notFullZxid = tree.zxid();
        }
    }

    /** Checks a transaction that was applied to this tree. */
    void onAccepted(Txn txn, DataTree tree) {
        observe(tree);
        if (txn instanceof Txn.Create create
                && create.kind() == NodeKind.PERSISTENT
                && create.data() != null
                && !create.path().startsWith(SimLocker.ROOT + "/")) {
            long bytes = tree.memoryBytes() + create.data().length;
            verdict.that(
                    bytes / 110 <= sim.limits().dataBytesMax() / 100,
                    CHECKER,
                    () -> "creating " + create.path() + " exceeded the limit, with " + bytes + " bytes");
        }
    }
}
