package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.identity.IdentityGate;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.storage.ServerIdentity;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a server may use the directory of another, before it modifies any data. The directory lacks this
 * server's promises and acknowledgments, so that is safe only if every member has a copy of it, as after a recovery
 * from a file system backup.
 */
public final class OwnerCheck extends StartupExchange {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final IdentityGate gate;
    private final String mismatch;
    private final Set<Integer> unconfirmed;

    public OwnerCheck(ZabConfig config, ServerIdentity stored, PeerTransport transport, IdentityGate gate) {
        super(transport, mismatch(config, stored));
        this.gate = gate;
        mismatch = mismatch(config, stored);
        unconfirmed = new TreeSet<>(config.quorum().ids());
        if (stored.weights().size() > 1) { // A standalone server may change its ID.
            unconfirmed.addAll(stored.weights().keySet());
        }
        unconfirmed.remove(config.self());
    }

    public static boolean appliesTo(ZabConfig config, ServerIdentity stored) {
        return stored.server() != 0 && stored.server() != config.self();
    }

    private static String mismatch(ZabConfig config, ServerIdentity stored) {
        return "the data directory belongs to server " + stored.server() + ", but this is server " + config.self()
                + ". Its data was not changed. If the ID is wrong, set 'id: " + stored.server() + "'. Otherwise "
                + IdentityGate.START_EMPTY;
    }

    /**
     * Blocks until all members have confirmed. Returns false if closed first.
     *
     * @throws IOException if a member has another directory
     */
    public boolean await() throws IOException {
        lock.lock();
        try {
            if (!unconfirmed.isEmpty()) {
                logWaiting(mismatch + ". It starts with this directory only if every member has a copy of it");
            }
            while (!closed && !isConfirmed()) {
                change.awaitNanos(POLL_NANOS);
            }
            return !closed;
        } catch (InterruptedException e) {
            return false; // This thread is interrupted only at process shutdown.
        } finally {
            lock.unlock();
        }
    }

    private boolean isConfirmed() throws IOException {
        for (int peer : List.copyOf(unconfirmed)) {
            Boolean same = gate.hasSameOwner(peer);
            if (same != null && !same) {
                throw new IOException(mismatch);
            } else if (same != null) {
                unconfirmed.remove(peer);
            }
        }
        return unconfirmed.isEmpty();
    }

    @Override
    void connected(int peer) {}

    @Override
    void disconnected(int peer) {}

    @Override
    void read(int peer, long link, PeerFrame frame) {}

    @Override
    void release() {}
}
