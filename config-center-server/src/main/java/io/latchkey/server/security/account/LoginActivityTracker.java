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
 * Tells the leader which sign-ins of browsers are used, so that they do not end as idle. It does so a few times in the
 * idle time that is allowed, not at each request. Loop only.
 */
public final class LoginActivityTracker {
    private static final Logger log = LoggerFactory.getLogger(LoginActivityTracker.class);
    private static final int TOLD_MAX = 10_000;
    /** How often the use of a session is reported in the time after which an unused session ends. */
    private static final int PARTS = 10;

    private final LocalTreeView view;
    private final boolean idles;
    private final Cache<String, Boolean> told;

    /** @param idleMs after how long without use a session ends; 0 for never */
    public LoginActivityTracker(LocalTreeView view, long idleMs) {
        this.view = view;
        this.idles = idleMs > 0;
        told = Caffeine.newBuilder()
                .maximumSize(TOLD_MAX)
                .expireAfterWrite(Math.max(1, idleMs / PARTS), TimeUnit.MILLISECONDS)
                .build();
    }

    /** Somebody has used this sign-in of a browser. */
    public void used(Authentication session) {
        if (!idles || told.getIfPresent(session.detail()) != null) {
            return;
        }
        told.put(session.detail(), true);
        Request use = AccessStore.use(view.tree(), session.detail());
        if (use != null) {
            view.submit(Submission.ofServer(use))
                    .onFailure(e ->
                            log.debug("cannot record login activity; the next request will retry: {}", e.toString()));
        }
    }
}
