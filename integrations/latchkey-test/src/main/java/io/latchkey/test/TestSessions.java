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

/** The sessions that the servers have, as the leader sees them. Any thread but event loops. */
record TestSessions(Ensemble ensemble) {
    /** Clients give up a session this part of the timeout before the server does. */
    private static final int MARGIN_PARTS = 6;

    private static final Duration MARGIN_MAX = Duration.ofMillis(500);
    private static final int PATHS_MAX = 3;
    private static final int DATA_BYTES_MAX = 100;

    /**
     * Lets things happen in the same order as in a real expiry: silence, the client's own deadline, a margin, the
     * server's deadline.
     */
    void expire(TestClients.Member client) {
        OptionalLong id = client.line().sessionId();
        Session session = id.isEmpty() ? null : tree().session(id.getAsLong());
        if (session == null) {
            throw new IllegalStateException("client " + client.name() + " has no session to expire; its state is "
                    + client.state().get());
        }
        Duration timeout = Duration.ofMillis(session.timeoutMs());
        client.line().partition();
        try {
            client.clock().skip(timeout);
            Await.until(
                    "session expiry of client " + client.name(),
                    () -> over(client.state().get()));
            Duration margin = timeout.dividedBy(MARGIN_PARTS);
            Await.pass(margin.compareTo(MARGIN_MAX) < 0 ? margin : MARGIN_MAX);
            expire(session.id());
        } finally {
            client.line().heal();
        }
    }

    private static boolean over(ConnectionState state) {
        return state != ConnectionState.CONNECTED && state != ConnectionState.SUSPENDED;
    }

    /**
     * Ends a session, as the leader does after too long a silence. Returns when that is committed.
     *
     * @throws IllegalStateException if there is no such session
     */
    void expire(long id) {
        String what = "expiring session 0x" + Long.toHexString(id);
        ZabServer engine = leader();
        if (tree(engine).session(id) == null) {
            throw new IllegalStateException(
                    "session 0x" + Long.toHexString(id) + " not found; it has expired or never existed");
        }
        AnswerListener listener = new AnswerListener();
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
     * Describes those that are open, so that people find out who has opened them.
     *
     * @param line the line of a session, by its id; null for a session to leave out
     */
    List<String> describe(LongFunction<@Nullable String> line) {
        DataTree tree = tree();
        List<String> open = new ArrayList<>();
        for (Session session : tree.sessions()) {
            String name = line.apply(session.id());
            if (name != null) {
                open.add("session 0x" + Long.toHexString(session.id()) + " on line " + name + ", which holds "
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

    /** The owner's text, which a lock client writes into its entry. */
    private static String owner(@Nullable ZNode node) {
        byte[] data = node == null ? new byte[0] : node.data();
        return data == null || data.length == 0 || data.length > DATA_BYTES_MAX
                ? ""
                : " (\"" + new String(data, StandardCharsets.UTF_8) + "\")";
    }

    /** The committed tree. */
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

    /** Waits for the answer to the submission of this class. */
    private static final class AnswerListener implements Subscriber {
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
