package io.latchkey.server.security.account;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each imminent {@link TokenExpiry} once a day. Confined to the event loop. */
public final class TokenExpiryLog {
    private static final Logger log = LoggerFactory.getLogger(TokenExpiryLog.class);
    private static final long CHECK_INTERVAL_MS = TimeUnit.SECONDS.toMillis(30);
    private static final int LINES_PER_DAY_MAX = 1_000;

    private final AccessStore access = new AccessStore();
    private final TokenUsageTracker usage;
    private final Set<String> logged = new HashSet<>();
    private long day;

    private TokenExpiryLog(TokenUsageTracker usage) {
        this.usage = usage;
    }

    /** Checks the tokens for as long as the calling context lives. Call on the view's event loop. */
    public static void start(Vertx vertx, LocalTreeView view, TokenUsageTracker usage) {
        TokenExpiryLog expiries = new TokenExpiryLog(usage);
        vertx.setPeriodic(CHECK_INTERVAL_MS, timer -> {
            view.catchUp();
            expiries.check(view.tree(), WallClock.nowMs());
        });
    }

    private void check(DataTree tree, long nowMs) {
        long today = TimeUnit.MILLISECONDS.toDays(nowMs);
        if (today != day) {
            day = today;
            logged.clear();
        }
        for (TokenExpiry expiry : TokenExpiry.ofTokensInUse(tree, access.of(tree), usage, nowMs)) {
            if (expiry.imminent() && logged.size() < LINES_PER_DAY_MAX && logged.add(expiry.warning(true))) {
                log.warn("{}", expiry.warning(true));
            }
        }
    }
}
