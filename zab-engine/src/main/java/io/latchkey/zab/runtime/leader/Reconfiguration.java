package io.latchkey.zab.runtime.leader;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.QuorumFormat;
import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.Message.Abdicate;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.ZabStatus;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import org.jspecify.annotations.Nullable;

/** Prepares membership changes and leadership transfers. Confined to the engine's turn. */
final class Reconfiguration {
    /** A value for {@link Request.Reconfigure#fromZxid} that marks a configuration supplied verbatim by this server. */
    static final long SELF_INITIATED = -2;

    private static final long ANY = -1;

    /**
     * What to propose instead of the original request.
     *
     * @param config the configuration that the proposal carries
     * @param successor the server to transfer leadership to after proposing, or {@link Abdicate#NO_SUCCESSOR}
     */
    record ReconfigurationStep(
            Submission submission, @Nullable QuorumConfig config, int successor) {}

    private final Zab zab;

    Reconfiguration(Zab zab) {
        this.zab = zab;
    }

    /** @param zxid the zxid of the resulting transaction */
    ReconfigurationStep prepare(DataTree ahead, long zxid, Submission submission) {
        Request request = submission.request();
        if (request instanceof Request.Reconfigure r) {
            return reconfigure(ahead, zxid, submission, r);
        }
        if (request instanceof Request.TransferLeadership r) {
            return transfer(submission, r.successor());
        }
        return new ReconfigurationStep(submission, null, Abdicate.NO_SUCCESSOR);
    }

    private ReconfigurationStep reconfigure(DataTree ahead, long zxid, Submission submission, Request.Reconfigure r) {
        QuorumConfig wanted;
        try {
            wanted = QuorumFormat.decode(r.members());
        } catch (FormatException e) {
            return rejected(submission, ErrorCode.BAD_ARGUMENTS);
        }
        QuorumConfig next = wanted;
        if (r.fromZxid() != SELF_INITIATED) {
            ZNode node = ahead.node(Request.StoreMembers.PATH);
            boolean expected = r.fromZxid() == ANY
                    || r.fromZxid() == (node == null ? 0 : node.stat().mzxid());
            if (!expected) {
                return rejected(submission, ErrorCode.BAD_VERSION);
            }
            if (zab.isReconfiguring()) {
                return rejected(submission, ErrorCode.RECONFIG_IN_PROGRESS);
            }
            next = zab.nextConfigTowards(wanted.members());
        }
        return next == null
                ? rejected(submission, ErrorCode.NEW_CONFIG_NO_QUORUM)
                : new ReconfigurationStep(with(submission, QuorumNode.store(next, zxid)), next, Abdicate.NO_SUCCESSOR);
    }

    /** Prepares a transfer. The transaction is a no-op that only provides the response. */
    private ReconfigurationStep transfer(Submission submission, int wanted) {
        int successor = wanted == Abdicate.NO_SUCCESSOR ? bestSuccessor() : wanted;
        boolean possible =
                zab.status().learners().stream().anyMatch(l -> l.id() == successor && l.voter() && l.upToDate());
        return possible
                ? new ReconfigurationStep(with(submission, new Request.Sync()), null, successor)
                : rejected(submission, ErrorCode.BAD_ARGUMENTS);
    }

    /** Returns the most up-to-date voter, or {@link Abdicate#NO_SUCCESSOR} if no voter follows. */
    int bestSuccessor() {
        int best = Abdicate.NO_SUCCESSOR;
        long acked = -1;
        for (ZabStatus.LearnerStatus l : zab.status().learners()) {
            if (l.voter() && l.upToDate() && l.ackedZxid() > acked) {
                best = l.id();
                acked = l.ackedZxid();
            }
        }
        return best;
    }

    void afterProposed(ReconfigurationStep step) {
        if (step.successor() != Abdicate.NO_SUCCESSOR) {
            zab.onTransfer(step.successor());
        }
    }

    private static ReconfigurationStep rejected(Submission s, ErrorCode reason) {
        return new ReconfigurationStep(with(s, new Request.Refused(reason)), null, Abdicate.NO_SUCCESSOR);
    }

    private static Submission with(Submission s, Request request) {
        return new Submission(s.sessionId(), s.attachment(), s.caller(), s.note(), request);
    }
}
