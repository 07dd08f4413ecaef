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
    private static final int TOLD_MAX = 10_000;
    /** The number of reports per idle timeout. */
    private static final int PARTS = 10;

    private final LocalTreeView view;
    private final boolean idles;
    private final Cache<String, Boolean> told;

    /** @param idleMs the idle timeout, or 0 for none */
    public LoginActivityTracker(LocalTreeView view, long idleMs) {
        this.view = view;
        this.idles = idleMs > 0;
        told = Caffeine.newBuilder()
                .maximumSize(TOLD_MAX)
                .expireAfterWrite(Math.max(1, idleMs / PARTS), TimeUnit.MILLISECONDS)
                .build();
    }

    /** Records a use of the browser session. */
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
