package io.latchkey.server.replica;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.QuotaUse;
import io.latchkey.zab.tree.Quotas;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Applies ZooKeeper quotas. A write that exceeds a soft quota is logged, and one that exceeds a hard quota is rejected.
 */
public final class QuotaRule implements WriteRule {
    private static final long NO_LIMIT = -1;

    private final boolean enforced;
    private final RateLimitedLogger log = new RateLimitedLogger(QuotaRule.class);

    /** @param enforced if false, hard quotas are treated as soft ones */
    public QuotaRule(boolean enforced) {
        this.enforced = enforced;
    }

    @Override
    public @Nullable ErrorCode validateOp(DataTree before, Txn op, Context context) {
        if (op instanceof Txn.Create create) {
            return refuses(before, create.path(), 1, length(create.data()));
        } else if (op instanceof Txn.SetData set && before.quotaFor(set.path()) != null) { // Rare.
            ZNode node = before.node(set.path());
            return refuses(before, set.path(), 0, length(set.data()) - (node == null ? 0 : node.dataLength()));
        }
        return null;
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private @Nullable ErrorCode refuses(DataTree before, String path, int nodes, int bytes) {
        String subject = before.quotaFor(path);
        QuotaUse use = subject == null ? null : before.quotaUse(subject);
        ZNode limits = subject == null ? null : before.node(Quotas.limitsOf(subject));
        byte[] data = limits == null ? null : limits.data();
        if (subject == null || use == null || data == null) {
            return null;
        }
        String text = new String(data, StandardCharsets.UTF_8);
        boolean tooMany = nodes > 0 && exceeds(subject, text, "count", "countHardLimit", use.nodes() + nodes);
        boolean tooLong = bytes > 0 && exceeds(subject, text, "bytes", "byteHardLimit", use.bytes() + bytes);
        return tooMany || tooLong ? ErrorCode.QUOTA_EXCEEDED : null;
    }

    /** Returns the hard or soft byte limit of the quota at this path, or a negative number if there is none. */
    public static long bytesLimit(DataTree tree, String path) {
        ZNode limits = tree.node(Quotas.limitsOf(path));
        byte[] data = limits == null ? null : limits.data();
        String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
        return Math.max(limit(text, "bytes"), limit(text, "byteHardLimit"));
    }

    /** Returns whether the write must be rejected. */
    private boolean exceeds(String subject, String limits, String soft, String hard, long now) {
        long hardLimit = limit(limits, hard);
        long limit = hardLimit == NO_LIMIT ? limit(limits, soft) : hardLimit;
        if (limit == NO_LIMIT || now <= limit) {
            return false;
        }
        boolean refused = enforced && hardLimit != NO_LIMIT;
        log.warn(
                refused ? "hard" : "soft",
                "Quota exceeded: " + subject + " [current " + soft + "=" + now + ", "
                        + (hardLimit == NO_LIMIT ? "soft" : "hard") + " limit=" + limit + "]"
                        + (refused ? ", rejected" : ""));
        return refused;
    }

    /** Parses one limit from text such as {@code count=-1,bytes=100=;countHardLimit=5}. */
    private static long limit(String limits, String name) {
        Matcher matcher = Pattern.compile("(?:^|[,;])" + name + "=(\\d{1,18})").matcher(limits);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : NO_LIMIT;
    }
}
