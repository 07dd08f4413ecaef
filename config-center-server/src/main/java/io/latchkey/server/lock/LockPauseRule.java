package io.latchkey.server.lock;

import io.latchkey.protocol.PauseEntry;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.LockPause;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the {@link LockPause} in the first transaction of a restored cluster. The restore itself cannot, because only
 * a server knows the maximum session timeout.
 */
public final class LockPauseRule implements WriteRule {
    private static final Logger LOG = LoggerFactory.getLogger(LockPauseRule.class);

    private final int sessionTimeoutMsMax;
    private final byte[] password;

    /** @param password a random session password */
    public LockPauseRule(int sessionTimeoutMsMax, byte[] password) {
        this.sessionTimeoutMsMax = sessionTimeoutMsMax;
        this.password = password.clone();
    }

    /** Returns why no locks are granted, or null if they are. */
    public static @Nullable String warning(DataTree tree) {
        Session pause = LockPause.session(tree);
        return pause == null
                ? null
                : PauseEntry.REASON + ", " + Math.ceilDiv(pause.timeoutMs(), 1_000)
                        + " s after the election of its leader";
    }

    @Override
    public List<Txn> additionalTxns(DataTree before, Txn op, Context context) {
        if (!RestoreMarker.isRewrittenBy(op)) {
            return List.of();
        }
        List<Txn> start = LockPause.start(before, sessionTimeoutMsMax, password);
        if (!start.isEmpty()) {
            LOG.info(PauseEntry.REASON);
        }
        return start;
    }
}
