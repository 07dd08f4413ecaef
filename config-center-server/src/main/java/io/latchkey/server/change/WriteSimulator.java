package io.latchkey.server.change;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.namespace.NamespaceQuota;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.runtime.leader.DataLimit;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.WriteRule;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Applies writes to a private copy of the tree, with the same rules as the leader. Every quota and retention rule is
 * therefore covered without being listed here. The copies of all concurrent simulations together use at most the memory
 * that is free under the data limit, plus one release each. Thread-safe.
 */
public final class WriteSimulator {
    private final Supplier<List<WriteRule>> rules;
    private final ToLongFunction<DataTree> dataBytesMax;
    private final PendingStores stores;
    private final AtomicLong simulatedBytes = new AtomicLong();

    /** @param rules creates the leader's write rules, which are not thread-safe */
    public WriteSimulator(
            Supplier<List<WriteRule>> rules, ToLongFunction<DataTree> dataBytesMax, PendingStores stores) {
        this.rules = rules;
        this.stores = stores;
        this.dataBytesMax = dataBytesMax;
    }

    /** @param reservedBytes memory that the caller will use in other namespaces first */
    public Simulation start(DataTree tree, Provenance by, long nowMs, long reservedBytes) {
        return new Simulation(tree, by, nowMs, reservedBytes);
    }

    /** One sequence of writes. Not thread-safe. */
    public final class Simulation implements AutoCloseable {
        private final Preparer preparer = new Preparer(rules.get());
        private final DataTree initial;
        private final Provenance by;
        private final long nowMs;

        /** Like that of a new leader, because only the leader knows how much of an allowance is left. */
        private final DataLimit dataLimit;

        private DataTree tree;
        private long chargedBytes;

        private Simulation(DataTree initial, Provenance by, long nowMs, long reservedBytes) {
            this.initial = initial;
            this.tree = initial;
            this.by = by;
            this.nowMs = nowMs;
            dataLimit =
                    new DataLimit(() -> dataBytesMax.applyAsLong(initial) - reservedBytes, new WritePriorities(stores));
        }

        ConfigTree tree() {
            return new ConfigTree(tree);
        }

        long growthBytes() {
            return tree.memoryBytes() - initial.memoryBytes();
        }

        /**
         * @param useReserve whether a rollback or emergency publish may rely on the reserve above the data limit, whatever is left of it
         * @throws ConfigWriteException if the leader would reject the write
         */
        void apply(ConfigWrite write, boolean useReserve) {
            WritePlan plan = write.plan(tree(), by);
            if (plan.requests().isEmpty()) {
                return;
            }
            // A dry run checks the review.
            Caller caller = plan.mark().withReview(true, false).attachTo(Caller.SERVER);
            Submission submission = new Submission(0, 0, caller, by.note(), new Request.Multi(plan.requests()));
            DataTree.Applied applied = preparer.prepare(tree, tree.zxid() + 1, 0, 0, nowMs, submission)
                    .applied();
            ErrorCode error = applied.result().error();
            boolean addsData =
                    applied.changes().stream().anyMatch(change -> NamespaceQuota.grownNamespace(change) != null);
            long limit = dataBytesMax.applyAsLong(tree);
            if (error == ErrorCode.QUOTA_EXCEEDED) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NOT_ACCEPTED,
                        "it would exceed a limit or quota of the namespace; see 'latchkey memory', and raise the limit"
                                + " with 'latchkey namespace NS --bytes N' or '--keys N'");
            } else if (error != ErrorCode.OK) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NOT_ACCEPTED, "the leader would reject it with " + error);
            } else if (!dataLimit.admits(submission, tree, applied)
                    && addsData
                    && !(useReserve && isUrgent(applied, submission))) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NOT_ACCEPTED,
                        "it would exceed the data limit of the cluster, " + limit
                                + " bytes; free memory with 'latchkey memory', or increase the heap");
            }
            tree = applied.tree();
            charge(limit);
        }

        private boolean isUrgent(DataTree.Applied applied, Submission submission) {
            return ChangeEffects.urgency(
                            stores, tree, applied.tree(), applied.changes(), submission.caller(), submission.note())
                    != ChangeEffects.Urgency.ORDINARY;
        }

        private void charge(long limit) {
            long growth = Math.max(chargedBytes, growthBytes());
            long all = simulatedBytes.addAndGet(growth - chargedBytes);
            chargedBytes = growth;
            if (all > growth && initial.memoryBytes() + all > limit) {
                throw new ConfigWriteException(
                        ConfigFailureReason.TOO_CONTENDED, "other preflight checks are using the free memory; retry");
            }
        }

        @Override
        public void close() {
            simulatedBytes.addAndGet(-chargedBytes);
            chargedBytes = 0;
        }
    }
}
