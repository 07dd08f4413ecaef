package io.latchkey.client.internal.election;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** The terms that one client leads. Closing the session ends them all, so their work must stop first. Thread-safe. */
public final class ActiveTerms {
    private final ReentrantLock guard = new ReentrantLock();
    private final Set<LeadershipTerm> terms = ConcurrentHashMap.newKeySet();
    private boolean closing;

    /**
     * Registers a term, unless the client is closing.
     *
     * @param start runs before {@link #stopAll} can see the term; must not block
     */
    boolean add(LeadershipTerm term, Runnable start) {
        guard.lock();
        try {
            if (closing) {
                return false;
            }
            start.run();
            terms.add(term);
            var unused = term.stopped().thenRun(() -> terms.remove(term));
            return true;
        } finally {
            guard.unlock();
        }
    }

    /**
     * Stops the work of every term and rejects new terms.
     *
     * @param wait whether to block until each term's work has stopped or its stop timeout has elapsed
     */
    public void stopAll(boolean wait) {
        List<LeadershipTerm> active;
        guard.lock();
        try {
            closing = true;
            active = List.copyOf(terms);
        } finally {
            guard.unlock();
        }
        List<CompletableFuture<Void>> stops =
                active.stream().map(LeadershipTerm::stopForClientClose).toList();
        if (wait) {
            stops.forEach(CompletableFuture::join);
        }
    }
}
