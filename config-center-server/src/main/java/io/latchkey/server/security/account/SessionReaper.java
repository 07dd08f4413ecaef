package io.latchkey.server.security.account;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LoopObserver;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's part of session revocation. It marks a {@link SessionBinding} as ended, which re-enabling the user does
 * not undo, and removes the session's waiting lock requests. The locks that the session holds stay until it expires.
 *
 * <p>It also ends a session whose client has been resuming it for a session timeout without authenticating. The
 * handshake precedes authentication and must renew the session, because clients take its response as a renewal.
 * Confined to the event loop.
 */
public final class SessionReaper implements LoopObserver {
    private static final Logger log = LoggerFactory.getLogger(SessionReaper.class);
    private static final long SWEEP_INTERVAL_MS = 250;
    /** Bounds the submissions of one sweep. */
    private static final int SESSIONS_PER_SWEEP = 500;

    private final Vertx vertx;
    private final LocalTreeView view;
    private final AccessStore access = new AccessStore();
    /** The sessions to examine in the next sweep. */
    private final Set<Long> candidates = new HashSet<>();

    private final Map<Long, Unconfirmed> unconfirmed = new HashMap<>();
    /** Null if the next sweep must scan all bindings. */
    private @Nullable AccessPolicy scannedPolicy;

    private @Nullable ZNode scannedLogins;
    private boolean scanning;
    private int ending;

    /** @param version the binding's version, which each confirmation changes */
    private record Unconfirmed(int version, long deadlineNanos) {}

    private SessionReaper(Vertx vertx, LocalTreeView view) {
        this.vertx = vertx;
        this.view = view;
    }

    /** Sweeps periodically until Vert.x closes. Call on the view's event loop. */
    public static void start(Vertx vertx, LocalTreeView view) {
        SessionReaper reaper = new SessionReaper(vertx, view);
        view.addObserver(reaper);
        vertx.setPeriodic(SWEEP_INTERVAL_MS, timer -> reaper.sweep());
    }

    @Override
    public void beforeReply(Committed committed) {
        if (scannedPolicy == null) {
            return;
        }
        for (Change change : committed.changes()) {
            if (change instanceof Change.SessionAttached attached) {
                candidates.add(attached.session().id());
            }
        }
    }

    @Override
    public void onLost() {
        reset();
    }

    @Override
    public void onCaughtUp(ServerState state) {
        // The periodic sweep does the work.
    }

    private void reset() {
        scannedPolicy = null;
        candidates.clear();
        unconfirmed.clear();
    }

    private void sweep() {
        view.catchUp();
        DataTree tree = view.tree();
        AccessPolicy policy = access.of(tree);
        if (!view.state().serving() || !view.state().leading() || policy.isOpen()) {
            reset();
            return;
        }
        ZNode logins = AccessStore.sessions(tree);
        if (!scanning && (policy != scannedPolicy || logins != scannedLogins)) {
            scannedPolicy = policy;
            scannedLogins = logins;
            scan(tree, policy);
        }
        long now = System.nanoTime();
        unconfirmed.forEach((id, since) -> {
            if (now - since.deadlineNanos() >= 0) {
                candidates.add(id);
            }
        });
        Iterator<Long> next = candidates.iterator();
        List<Long> batch = new ArrayList<>();
        while (next.hasNext() && batch.size() + ending < SESSIONS_PER_SWEEP) {
            batch.add(next.next());
            next.remove();
        }
        batch.forEach(id -> examine(id, tree, policy, now));
    }

    /** Runs on a worker thread, because there can be very many sessions. */
    private void scan(DataTree tree, AccessPolicy policy) {
        scanning = true;
        vertx.executeBlocking(
                        () -> SessionBinding.sessionIds(tree).stream()
                                .filter(id -> needsAttention(tree, policy, id))
                                .toList(),
                        false)
                .onSuccess(candidates::addAll)
                .onFailure(failure -> log.error("cannot scan the sessions for revoked credentials", failure))
                .onComplete(done -> scanning = false);
    }

    private static boolean needsAttention(DataTree tree, AccessPolicy policy, long id) {
        SessionBinding binding = SessionBinding.of(tree, policy, id);
        return binding != null && (!binding.confirmed() || binding.isRevoked(tree, policy));
    }

    private void examine(long id, DataTree tree, AccessPolicy policy, long nowNanos) {
        Unconfirmed before = unconfirmed.remove(id);
        SessionBinding binding = SessionBinding.of(tree, policy, id);
        Session session = tree.session(id);
        if (binding == null || session == null) {
            return;
        }
        boolean sameAttempt = before != null && before.version() == binding.version();
        if (binding.isRevoked(tree, policy)) {
            end(binding, "its credential is no longer valid");
        } else if (before != null && sameAttempt && nowNanos - before.deadlineNanos() >= 0) {
            end(binding, "its client resumed it without its credential");
        } else if (!binding.confirmed()) {
            long deadline = nowNanos + TimeUnit.MILLISECONDS.toNanos(session.timeoutMs());
            unconfirmed.put(id, before != null && sameAttempt ? before : new Unconfirmed(binding.version(), deadline));
        }
    }

    private void end(SessionBinding binding, String reason) {
        long id = binding.sessionId();
        if (!binding.ended()) {
            log.info("session 0x{} is no longer renewed: {}", Long.toHexString(id), reason);
        }
        ending++;
        Future<?> marked = binding.ended() ? Future.succeededFuture() : view.submit(binding.end());
        marked.compose(done -> removeWaitingEntries(id)).onComplete(done -> {
            ending--;
            if (done.failed()) {
                candidates.add(id); // The server is overloaded or no longer leads. Retry.
            }
        });
    }

    /**
     * No server reports a grant to an ended session, so an entry that is waiting now can never be in use. The end is
     * final, so each deletion only has to check that the entry still belongs to the session.
     */
    private Future<?> removeWaitingEntries(long id) {
        DataTree tree = view.tree();
        SessionBinding binding = SessionBinding.of(tree, access.of(tree), id);
        Session session = tree.session(id);
        if (session == null || binding == null || !binding.ended()) {
            candidates.add(id); // The session has expired or was confirmed concurrently.
            return Future.succeededFuture();
        }
        return Future.join(waitingEntries(tree, id).stream()
                .map(path -> new Request.Delete(path, Request.ANY_VERSION))
                .map(delete -> view.submit(new Submission(id, session.attachment(), Caller.DELEGATE, null, delete)))
                .toList());
    }

    /**
     * Considers only the entries of Latchkey's clients and Curator, because other recipes may grant differently. Skips
     * the locks that the session also holds, because a downgrade looks like a waiting reader.
     */
    private static List<String> waitingEntries(DataTree tree, long id) {
        List<String> entries = tree.ephemerals(id).stream()
                .filter(path ->
                        EntryName.parse(ZPath.name(path)) != null && EntryName.attempt(ZPath.name(path)) != null)
                .toList();
        Set<String> held = entries.stream()
                .filter(path -> tree.queue(ZPath.parent(path)).isGranted(ZPath.name(path)))
                .map(ZPath::parent)
                .collect(Collectors.toSet());
        return entries.stream()
                .filter(path -> !held.contains(ZPath.parent(path)))
                .toList();
    }
}
