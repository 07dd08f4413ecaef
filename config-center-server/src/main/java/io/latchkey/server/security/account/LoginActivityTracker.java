package io.latchkey.server.security.account;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports browser session activity to the leader, so that active sessions do not expire as idle. Reports are sent a few
 * times per idle timeout, not on every request. Confined to the event loop.
 */
public final class LoginActivityTracker {
    private static final Logger log = LoggerFactory.getLogger(LoginActivityTracker.class);
    private static final int REPORTED_MAX = 10_000;
    /** The number of reports per idle timeout. */
    private static final int REPORTS_PER_TIMEOUT = 10;

    private final LocalTreeView view;
    private final boolean idles;
    private final Cache<String, Boolean> reported;

    /** @param idleMs the idle timeout, or 0 for none */
    public LoginActivityTracker(LocalTreeView view, long idleMs) {
        this.view = view;
        this.idles = idleMs > 0;
        reported = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(REPORTED_MAX)
                .expireAfterWrite(Math.max(1, idleMs / REPORTS_PER_TIMEOUT), TimeUnit.MILLISECONDS)
                .build();
    }

    /** Records a use of the browser session. */
    public void recordUse(Authentication session) {
        if (!idles || reported.getIfPresent(session.detail()) != null) {
            return;
        }
        reported.put(session.detail(), true);
        Request use = AccessStore.touchSession(view.tree(), session.detail());
        if (use != null) {
            view.submit(Submission.ofServer(use))
                    .onFailure(e ->
                            log.debug("cannot record login activity; the next request will retry: {}", e.toString()));
        }
    }
}
