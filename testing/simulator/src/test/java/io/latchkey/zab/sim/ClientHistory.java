package io.latchkey.zab.sim;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import io.latchkey.zab.tree.ZNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Checks client responses against the committed transactions: each response matches the reference model and takes
 * effect between request and response, and each session's requests keep their order.
 */
final class ClientHistory {
    /** Gives each run of each server its own range of submission numbers. */
    private static final long NUMBERS_PER_RUN = 1 << 24;

    /** @param seq the order in which the engines received the submissions */
    private record Submitted(Submission submission, long seq) {}

    private final Simulation sim;
    private final Verdict verdict;
    private final ReferenceModel model = new ReferenceModel();
    private final Map<Long, Submitted> pending = new HashMap<>(); // by origin number
    private final ZxidMap<String> expectedResults = new ZxidMap<>(); // according to the model
    private final Map<Long, Long> lastSeq = new HashMap<>(); // the last committed one, by session
    private final DataLimitChecks dataLimit;
    private long lastStartId;
    private long submitted;
    private long completed; // the highest zxid acknowledged to any client

    ClientHistory(Simulation sim) {
        this.sim = sim;
        dataLimit = new DataLimitChecks(sim);
        verdict = new Verdict(sim.clock());
    }

    ClientWatches newWatches() {
        return new ClientWatches(verdict, model);
    }

    long completed() {
        return completed;
    }

    long newStartId() {
        lastStartId += NUMBERS_PER_RUN;
        return lastStartId;
    }

    void onSubmitted(long originNumber, Submission submission) {
        pending.put(originNumber, new Submitted(submission, ++submitted));
    }

    /** Called once for each transaction, in order, before the first server applies it to {@code tree}. */
    void onCommitted(Proposal p, DataTree tree) {
        TxnRecord txn = TxnFormat.decode(p.txn());
        Submission submission;
        if (txn.originNumber() == 0) {
            submission = p.config() == null ? housekeeping(txn.txn()) : Submission.ofServer(new Request.Sync());
        } else {
            Submitted request = pending.remove(txn.originNumber());
            verdict.that(
                    request != null,
                    "Integrity",
                    () -> "request " + txn.originNumber() + " was committed twice or never requested");
            submission = request.submission();
            // A server submits for an HTTP lease, whose concurrent requests have no order.
            boolean ordered = !submission.caller().equals(Caller.SERVER)
                    && !submission.caller().isDelegate();
            if (submission.sessionId() != 0 && ordered && !isOutOfSession(txn.txn())) {
                Long last = lastSeq.put(submission.sessionId(), request.seq());
                verdict.that(
                        last == null || last < request.seq(),
                        "SessionOrder",
                        () -> "request " + request.seq() + " of a session after " + last);
            }
        }
        model.setTime(txn.timeMs());
        sawOutOfSession(txn.txn());
        checkClose(txn.txn());
        if (txn.txn() instanceof Txn.Failed failed && failed.why() == ErrorCode.QUOTA_EXCEEDED) {
            dataLimit.onRejected(submission, txn.timeMs(), tree);
            expectedResults.put(p.zxid(), Results.failed(failed.why()));
        } else {
            dataLimit.onAccepted(txn.txn(), tree);
            List<ErrorCode> opErrors = txn.txn() instanceof Txn.Failed failed ? failed.ops() : List.of();
            expectedResults.put(p.zxid(), model.apply(p.zxid(), submission, opErrors));
        }
        sim.locks().onCommitted(p.zxid(), txn, submission);
    }

    /** A late request from a connection whose session has moved or ended. It is rejected, and therefore harmless. */
    private static boolean isOutOfSession(Txn txn) {
        return txn instanceof Txn.Failed f
                && (f.why() == ErrorCode.SESSION_MOVED || f.why() == ErrorCode.SESSION_EXPIRED);
    }

    private void sawOutOfSession(Txn txn) {
        if (txn instanceof Txn.Failed f) {
            sim.rareStates().sawIf(f.why() == ErrorCode.SESSION_MOVED, RareState.REQUEST_OF_MOVED_SESSION);
            sim.rareStates().sawIf(f.why() == ErrorCode.SESSION_EXPIRED, RareState.REQUEST_BEHIND_CLOSE);
        }
    }

    /** Returns the request that corresponds to a transaction that the leader initiated. */
    private Submission housekeeping(Txn txn) {
        return switch (txn) {
            case Txn.Extended extended -> housekeeping(extended.main());
            case Txn.CloseSession close -> {
                sim.stats().expiries++;
                yield Submission.ofServer(new Request.ExpireSession(close.id()));
            }
            case Txn.Delete delete -> {
                verdict.that(model.mayTidyUp(delete.path()), "Integrity", () -> "no client requested " + txn);
                yield Submission.ofServer(new Request.Delete(delete.path(), Request.ANY_VERSION));
            }
            case Txn.Failed _, Txn.Noop _ -> {
                // A leadership transfer is a no-op.
                yield Submission.ofServer(new Request.Sync());
            }
            case Txn.Create _,
                    Txn.SetData _,
                    Txn.SetAcl _,
                    Txn.Multi _,
                    Txn.OpenSession _,
                    Txn.AttachSession _,
                    Txn.CloseCrowdedSession _ -> throw new SimFailure("Integrity", "no client requested " + txn);
        };
    }

    private void checkClose(Txn txn) {
        if (txn instanceof Txn.CloseSession close) {
            verdict.that(model.hasSession(close.id()), "SessionOrder", "a session closed twice");
            verdict.that(
                    close.ephemerals().equals(model.ephemerals(close.id())),
                    "SessionOrder",
                    () -> "a session was closed with the wrong ephemerals: " + close.ephemerals());
        }
    }

    /** Checks a response that a client has received. */
    void onResponse(Op op, long lastSeen) {
        verdict.that(op.zxid >= lastSeen, "SessionOrder", () -> "a session saw " + text(lastSeen) + " and then " + op);
        if (op.request == null) {
            sim.stats().reads++;
            checkRead(op);
            return;
        }
        // A server can reject a lock request that does not wait after only a sync.
        if (op.type == OpCode.SYNC || (op.isLockRequest() && op.result.equals(Results.failed(ErrorCode.NOT_EMPTY)))) {
            verdict.that(
                    op.zxid >= op.completedBefore, "Linearizability", () -> op + " misses " + text(op.completedBefore));
            return;
        }
        sim.stats().requests++;
        String expected = expectedResults.get(op.zxid);
        verdict.that(expected != null, "AckedIsDurable", () -> "acknowledged before it was committed: " + op);
        boolean matches = op.entries.isEmpty() ? op.result.equals(expected) : !expected.startsWith("failed");
        verdict.that(matches, "Linearizability", () -> op + ", but the model has " + expected);
        verdict.that(
                op.zxid > op.completedBefore,
                "Linearizability",
                () -> op + " took effect before it was requested, at " + text(op.zxid));
        completed = Math.max(completed, op.zxid);
    }

    private void checkRead(Op op) {
        if (!op.readsNode() || op.path.equals(GuardedWrite.ROOT) || ReferenceModel.isInternal(op.path)) {
            return; // Other reads are checked through what the clients do with the results.
        }
        String expected = model.read(op.path, op.zxid);
        boolean matches = op.type == OpCode.EXISTS ? expected.startsWith(op.result) : expected.equals(op.result);
        verdict.that(matches, "Linearizability", () -> op + ", but the model has " + expected);
        verdict.that(
                !op.mustBeFresh || op.zxid >= op.completedBefore,
                "Linearizability",
                () -> op + " after a sync misses " + text(op.completedBefore));
    }

    /** Checks that the final tree has exactly the nodes of the model. */
    void onEnd(DataTree tree) {
        Map<String, String> contents = new TreeMap<>();
        addDescendants("", Objects.requireNonNull(tree.node("/")), contents);
        contents.remove(GuardedWrite.ROOT);
        verdict.that(
                contents.equals(model.contents()),
                "TreesEqual",
                () -> contents + ", but the model has " + model.contents());
    }

    private static void addDescendants(String path, ZNode node, Map<String, String> contents) {
        for (String name : node.childNames()) {
            String childPath = path + "/" + name;
            ZNode child = Objects.requireNonNull(node.child(name));
            if (!ReferenceModel.isInternal(childPath)) {
                contents.put(childPath, Results.of(child));
                addDescendants(childPath, child, contents);
            }
        }
    }

    private static String text(long zxid) {
        return Zxid.toString(zxid);
    }
}
