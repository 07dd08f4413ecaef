package io.latchkey.server.security.account;

import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds one server's observations to {@link PreviousSecretUses}. It retains the recent uses of all tokens, because any of
 * them may be rotated next. Thread-safe.
 */
final class PreviousSecretTracker {
    private static final Logger log = LoggerFactory.getLogger(PreviousSecretTracker.class);
    private static final long RESOLUTION_MS = 500;

    private final Map<Authentication, Long> lastUsedMs = new ConcurrentHashMap<>();
    private final AtomicBoolean writing = new AtomicBoolean();

    void recordUse(Authentication token, long nowMs) {
        Long known = lastUsedMs.get(token);
        if (known == null
                ? lastUsedMs.size() < TokenUsageTracker.TOKENS_MAX
                : Math.abs(nowMs - known) >= RESOLUTION_MS) {
            lastUsedMs.put(token, nowMs);
        }
    }

    /** Call periodically on the view's event loop. The next call repeats a write that has failed or conflicted. */
    void flush(LocalTreeView view, AccessStore access, long nowMs) {
        if (lastUsedMs.isEmpty()) {
            return;
        }
        view.catchUp();
        AccessPolicy policy = access.of(view.tree());
        Map<Authentication, Long> uses = new HashMap<>();
        lastUsedMs.forEach((token, usedMs) -> {
            if (token.isPreviousSecret(policy)) {
                uses.put(token, usedMs);
            } else if (nowMs - usedMs >= PreviousSecretUses.IN_USE_MS) {
                lastUsedMs.remove(token, usedMs);
            }
        });
        Request write =
                uses.isEmpty() ? null : PreviousSecretUses.readFrom(view.tree()).update(uses, policy);
        if (write != null && view.state().serving() && writing.compareAndSet(false, true)) {
            view.submit(Submission.ofServer(write))
                    .onFailure(
                            e -> log.debug("cannot record the use of previous secrets; will retry: {}", e.toString()))
                    .onComplete(done -> writing.set(false));
        }
    }
}
