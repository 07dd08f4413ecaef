package io.latchkey.test;

import io.latchkey.client.ConnectionState;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The cluster's sessions, as the leader sees them. Thread-safe, but must not be called on an event loop. */
record TestSessions(Ensemble ensemble) {
    /** Clients expire a session this fraction of the timeout before the server does. */
    private static final int MARGIN_PARTS = 6;

    private static final Duration MARGIN_MAX = Duration.ofMillis(500);
    private static final int PATHS_MAX = 3;
    private static final int DATA_BYTES_MAX = 100;

    /**
     * Reproduces the order of a real expiry: lost heartbeats, the client's deadline, a margin, and the server's
     * deadline.
     */
    void expire(TestClients.Member client) {
        OptionalLong id = client.link().sessionId();
        Session session = id.isEmpty() ? null : tree().session(id.getAsLong());
        if (session == null) {
            throw new IllegalStateException("client " + client.name() + " has no session to expire; its state is "
                    + client.state().get());
        }
        Duration timeout = Duration.ofMillis(session.timeoutMs());
        client.link().partition();
        try {
            client.clock().skip(timeout);
            Await.until(
                    "session expiry of client " + client.name(),
                    () -> over(client.state().get()));
            Duration margin = timeout.dividedBy(MARGIN_PARTS);
            Await.sleep(margin.compareTo(MARGIN_MAX) < 0 ? margin : MARGIN_MAX);
            expire(session.id());
        } finally {
            client.link().heal();
        }
    }

    private static boolean over(ConnectionState state) {
        return state != ConnectionState.CONNECTED && state != ConnectionState.SUSPENDED;
    }

    /**
     * Expires a session as the leader does on a timeout, and waits for the commit.
     *
     * @throws IllegalStateException if the session does not exist
     */
    void expire(long id) {
        String what = "expiring session 0x" + Long.toHexString(id);
        ZabServer engine = leader();
        if (tree(engine).session(id) == null) {
            throw new IllegalStateException(
                    "session 0x" + Long.toHexString(id) + " not found; it has expired or never existed");
        }
        ResultListener listener = new ResultListener();
        engine.subscribe(listener);
        try {
            Submission end = Submission.ofServer(new Request.ExpireSession(id));
            Await.until(what, () -> engine.submit(end, new ReplyTo(listener, end)));
            Await.await(what, listener.answered);
        } finally {
            engine.unsubscribe(listener);
        }
    }

    /**
     * Describes the open sessions, to help identify their owners.
     *
     * @param link returns the link of a session id, or null to omit the session
     */
    List<String> describe(LongFunction<@Nullable String> link) {
        DataTree tree = tree();
        List<String> open = new ArrayList<>();
        for (Session session : tree.sessions()) {
            String name = link.apply(session.id());
            if (name != null) {
                open.add("session 0x" + Long.toHexString(session.id()) + " on link " + name + ", which holds "
                        + holds(tree, tree.ephemerals(session.id())));
            }
        }
        return open;
    }

    private static String holds(DataTree tree, Collection<String> paths) {
        int more = paths.size() - PATHS_MAX;
        return paths.isEmpty()
                ? "nothing"
                : paths.stream()
                                .limit(PATHS_MAX)
                                .map(path -> path + owner(tree.node(path)))
                                .collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + more + " more" : "");
    }

    /** Returns the owner description that a lock client stores in its entry. */
    private static String owner(@Nullable ZNode node) {
        byte[] data = node == null ? new byte[0] : node.data();
        return data == null || data.length == 0 || data.length > DATA_BYTES_MAX
                ? ""
                : " (\"" + new String(data, StandardCharsets.UTF_8) + "\")";
    }

    /** Returns the committed tree. */
    private DataTree tree() {
        return tree(leader());
    }

    private ZabServer leader() {
        ZabServer engine = ensemble.awaitLeader().engine();
        return engine == null ? leader() : engine;
    }

    private static DataTree tree(ZabServer engine) {
        CompletableFuture<DataTree> tree = new CompletableFuture<>();
        Subscriber reader = batch -> tree.complete(batch.tree());
        engine.subscribe(reader);
        try {
            return Await.await("reading the tree", tree);
        } finally {
            engine.unsubscribe(reader);
        }
    }

    /** Waits for the result of this class's submission. */
    private static final class ResultListener implements Subscriber {
        private final CompletableFuture<Boolean> answered = new CompletableFuture<>();

        @Override
        public void onBatch(Batch batch) {
            for (Committed one : batch.committed()) {
                ReplyTo pending = one.replyTo();
                if (pending != null && pending.owner() == this) {
                    answered.complete(true);
                }
            }
        }
    }
}
