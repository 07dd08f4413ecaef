package io.latchkey.server.membership;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.tree.DataTree;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The data limit of the cluster. Every server holds all data, so the member with the smallest heap sets the limit, also
 * while that member is down. Thread-safe.
 */
public final class ClusterCapacity {
    private static final int WARNING_PERCENT = 70;
    private static final long MB = 1_000_000;

    private final MemoryBudget budget;
    private final MemoryLedger ledger;

    /** The last known data limit of each other server. */
    private final MemberReportedValues others = new MemberReportedValues();

    /** @param budget the budget of this server */
    public ClusterCapacity(MemoryBudget budget) {
        this.budget = budget;
        this.ledger = new MemoryLedger(budget);
    }

    /** The memory usage of this server in addition to the data. */
    public MemoryLedger ledger() {
        return ledger;
    }

    public MemoryBudget budget() {
        return budget;
    }

    /** Records the limit that a server reports for itself. */
    public void recordLimit(int server, long bytes) {
        others.put(server, bytes);
    }

    /** Records limits from a secondary source. They apply only to servers whose limit is not known yet. */
    public void recordFallbackLimits(Map<Integer, Long> limits) {
        limits.forEach(others::putIfAbsent);
    }

    /** The last known limits of the other servers. */
    public MemberReportedValues reported() {
        return others;
    }

    /** The data limit in bytes: the lowest limit of this server and the given members. */
    public long bytesMax(QuorumConfig members) {
        Integer smallest = limitingMember(members);
        return smallest == null ? budget.data() : others.get(smallest, budget.data());
    }

    /** The member with the lowest limit, or null if no member has a lower limit than this server. */
    private @Nullable Integer limitingMember(QuorumConfig members) {
        Integer smallest = null;
        long least = budget.data();
        for (Map.Entry<Integer, Long> other : others.all().entrySet()) {
            if (other.getValue() < least && members.member(other.getKey()) != null) {
                least = other.getValue();
                smallest = other.getKey();
            }
        }
        return smallest;
    }

    /** Whether the data is within one percent of the limit. */
    public boolean isFull(DataTree tree, QuorumConfig members) {
        return isFull(tree.memoryBytes(), bytesMax(members));
    }

    private static boolean isFull(long bytes, long max) {
        return bytes >= max - max / 100;
    }

    /** A warning for the operator, or null if the data is well below the limit. */
    public @Nullable String alert(DataTree tree, QuorumConfig members) {
        long bytes = tree.memoryBytes();
        long max = bytesMax(members);
        if (bytes < max / 100 * WARNING_PERCENT) {
            return null;
        }
        Integer smallest = limitingMember(members);
        return "data uses " + bytes * 100 / max + " percent of the limit derived from "
                + (smallest == null ? "this server's heap" : "the smallest heap (server " + smallest + ")") + ", "
                + bytes / MB + " of " + max / MB + " MB: "
                + (isFull(bytes, max)
                        ? "writes that add data are rejected once a namespace or scope has used its allowance of 2 percent. "
                        : "at 100 percent, writes that add data are rejected. ")
                + "Run 'latchkey memory' to see what uses the memory and to free it, or increase the heap (-Xmx in"
                + " jvm.options)";
    }
}
