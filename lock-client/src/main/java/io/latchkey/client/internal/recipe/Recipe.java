package io.latchkey.client.internal.recipe;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.NodeState;
import io.latchkey.client.internal.watch.NodeWatches;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A way for a member to get something by the children of one node, which others change too. {@link #next} decides by
 * what was seen: to wait, to write, or that it is done. After each write this looks again. So no answer matters: what
 * was written although the answer is lost is seen, and what was not is written again. For that, each write must be
 * harmless when it is repeated: because it names a version, or a node whose name is used only once.
 *
 * <p>Such a node is the member's own child. When the time is up, or nobody waits any more, the recipe goes on until
 * that node is gone, so nothing is left behind. Loop only.
 */
public abstract class Recipe<T> extends PendingOperation<T> {
    /** How long to wait after the deadline for answers to what was sent before. */
    private static final long GRACE_MILLIS = 2_000;

    protected final String what;
    protected final RecipePath at;
    /** The name of the member's own child. */
    protected final String own;
    /** The session that the own child belongs to; null before the first answer. */
    protected @Nullable ServerSession home;

    protected final NodeWatches watches;
    private final List<String> sights;
    private final T nothing;
    private final SessionListener sessionListener = this::onSession;
    private final Consumer<NodeState> sightListener = this::onSight;
    /** Whether the end of the session is the end of the recipe, and not only that of its child. */
    private boolean bound;

    private long millis;
    private boolean started;
    private boolean late;
    /** Whether the answer to a write was lost. */
    private boolean lost;
    /** The result, once it is certain and only the own child must still go. */
    private @Nullable T leaving;

    private @Nullable Until<T> awaited;

    // what was seen, until all answers are there
    private ZkRequest.@Nullable NodeData node;
    private Map<String, @Nullable NodeStat> children = new HashMap<>();
    private List<String> names = List.of();
    private ResultCode trouble = ResultCode.OK;
    private int answers;

    /**
     * Prepares it. Any thread.
     *
     * @param what    what it is about, for errors
     * @param sights  the children to look at each time, in this order; the first is the member's own
     * @param nothing the result for who no longer waits
     */
    protected Recipe(NodeWatches watches, String what, RecipePath at, List<String> sights, T nothing) {
        super(watches.core());
        this.watches = watches;
        this.what = what;
        this.at = at;
        this.own = sights.get(0);
        this.sights = sights;
        this.nothing = nothing;
    }

    /**
     * What was seen. It was read in the order of these fields: a later one may be newer than an earlier one, never
     * older.
     *
     * @param node     null if there is none
     * @param children those that were looked at; null if there is none of that name
     * @param names    of all children, in their order
     * @param late     whether the time is up, so that the member must not wait any longer
     * @param unwanted whether nobody waits for the result any more
     */
    public record Folder(
            ZkRequest.@Nullable NodeData node,
            Map<String, @Nullable NodeStat> children,
            List<String> names,
            boolean late,
            boolean unwanted) {

        /** The zxid that created a child; 0 if there is none, or if it was not looked at. */
        public long czxid(String name) {
            NodeStat stat = children.get(name);
            return stat == null ? 0 : stat.czxid();
        }

        /** How often a child was changed. */
        public int version(String name) {
            NodeStat stat = children.get(name);
            return stat == null ? 0 : stat.version();
        }
    }

    /** What to do next. */
    public sealed interface Step<T> {}

    /** Looks at more children before it decides. */
    public record Look<T>(List<String> children) implements Step<T> {}

    /** Waits until there is another child of that name than the one that this zxid has created; 0 if there is none. */
    public record Until<T>(String child, long czxid) implements Step<T> {}

    /** Writes all or nothing. */
    public record Write<T>(List<ZkRequest<?>> parts) implements Step<T> {
        /** One alone. */
        public Write(ZkRequest<?> request) {
            this(List.of(request));
        }
    }

    /** Ends with this result; the own child stays as it is. */
    public record Done<T>(T result) implements Step<T> {}

    /** Ends with this result when the own child is surely gone. */
    public record Leave<T>(T result) implements Step<T> {}

    /**
     * Decides. What it remembers must be true whatever becomes of its steps.
     *
     * @throws LatchkeyException to fail
     */
    protected abstract Step<T> next(Folder seen);

    /** Gets a result that nobody waits for any more. */
    protected abstract void giveBack(T result);

    // ---- for the steps

    /** The path of a child. */
    protected final String path(String child) {
        return at.path() + "/" + child;
    }

    /** The own child's data, which say who the member is. */
    protected final byte[] owner() {
        return core.owner().getBytes(StandardCharsets.UTF_8);
    }

    /** Part of a transaction: nobody has changed the node's data since they were seen. */
    protected final ZkRequest<?> unchanged(Folder seen) {
        return ZkRequest.checkNode(at.path(), version(seen));
    }

    /** Part of a transaction: checks the same, and makes all other transactions fail that check it too. */
    protected final ZkRequest<?> changing(Folder seen) {
        return ZkRequest.writeNode(
                at.path(), seen.node() == null ? null : seen.node().data(), version(seen));
    }

    private static int version(Folder seen) {
        return seen.node() == null ? 0 : seen.node().stat().version();
    }

    /** Limits the time; before the start. */
    public final void limit(long atMostMillis) {
        millis = atMostMillis;
    }

    /** Begins; does nothing if it has begun or ended before. */
    @Override
    public final void start() {
        if (started || isDone()) {
            return;
        }
        started = true;
        core.session().addListener(sessionListener);
        after(millis, this::onTimeUp);
        bound = home == null;
        if (bound) {
            decide(); // nothing of this member can be there yet
        } else {
            look();
        }
    }

    // ---- looking

    private void look() {
        unwatch();
        children = new HashMap<>();
        trouble = ResultCode.OK;
        answers = 1;
        if (lost) { // this server may not know yet what the one before has passed on
            lost = false;
            ask(ZkRequest.sync(at.path()), done -> {});
        }
        ask(ZkRequest.readNode(at.path(), null), data -> node = data);
        sights.forEach(this::lookAt);
        ask(
                ZkRequest.listChildren(at.path(), null),
                list -> names =
                        list == null ? List.of() : list.stream().sorted().toList());
        onAnswer();
    }

    private void lookAt(String child) {
        ask(ZkRequest.nodeExists(path(child), null), stat -> children.put(child, stat));
    }

    private <R> void ask(ZkRequest<R> request, Consumer<@Nullable R> answer) {
        answers++;
        core.session().submit(request, bound ? home : null, outcome -> {
            if (outcome.ok() || outcome.code() == ResultCode.NO_NODE) {
                answer.accept(outcome.reply());
            } else if (trouble == ResultCode.OK) {
                trouble = outcome.code();
            }
            onAnswer();
        });
    }

    private void onAnswer() {
        if (--answers > 0) {
            return;
        }
        if (trouble == ResultCode.OK) {
            decide();
        } else {
            core.repeatAfter(trouble, this::look, this::stop);
        }
    }

    // ---- doing

    private void decide() {
        Step<T> step;
        try {
            step = next(new Folder(node, Collections.unmodifiableMap(children), names, late, isDone()));
        } catch (LatchkeyException e) {
            stop(e);
            return;
        }
        if (step instanceof Look<T> more) {
            answers = 1;
            more.children().forEach(this::lookAt);
            onAnswer();
        } else if (step instanceof Until<T> until) {
            awaited = until;
            watches.add(path(until.child()), sightListener);
        } else if (step instanceof Write<T> write) {
            write(write.parts());
        } else if (step instanceof Leave<T> leave && home != null) {
            leaving = leave.result();
            // if the servers refuse, this counts as removed: all that can be done is to go on asking
            var unused = NodeRemoval.of(core, path(own), home).whenComplete((was, failure) -> finish(leave.result()));
        } else {
            finish(step instanceof Done<T> done ? done.result() : ((Leave<T>) step).result());
        }
    }

    private void write(List<ZkRequest<?>> parts) {
        ServerSession session = bound || (home != null && home.alive()) ? home : null;
        if (parts.size() == 1) {
            core.session().submit(parts.get(0), session, outcome -> onWritten(outcome, outcome.code()));
        } else {
            core.session()
                    .submit(
                            Transaction.multi(parts),
                            session,
                            outcome -> onWritten(
                                    outcome, outcome.ok() ? outcome.get().code() : outcome.code()));
        }
    }

    private void onWritten(RequestResult<?> outcome, ResultCode code) {
        if (home == null) {
            home = outcome.serverSession();
        }
        if (code == ResultCode.NO_NODE && node == null) {
            at.makeContainer(core.session(), made -> {
                if (made == ResultCode.OK || made == ResultCode.CONNECTION_LOST) {
                    look();
                } else {
                    stop(made);
                }
            });
        } else if (code == ResultCode.UNAVAILABLE && home == null) { // there is no server to ask
            stop(code);
        } else {
            switch (code) {
                // whatever became of it is seen; others may have been faster
                case OK, NO_NODE, NODE_EXISTS, BAD_VERSION, SESSION_EXPIRED -> look();
                case CONNECTION_LOST -> {
                    lost = true;
                    look();
                }
                default -> core.repeatAfter(code, this::look, this::stop);
            }
        }
    }

    // ---- waiting

    private void onSight(NodeState sight) {
        Until<T> until = awaited;
        if (until == null) {
            return;
        }
        NodeStat stat = sight.node() == null ? null : sight.node().stat();
        if (stat == null && !sight.absent()) {
            stop(sight.code());
        } else if ((stat == null ? 0 : stat.czxid()) != until.czxid()) {
            unwatch();
            children.put(until.child(), stat);
            decide();
        }
    }

    private void unwatch() {
        if (awaited != null) {
            watches.remove(path(awaited.child()), sightListener);
            awaited = null;
        }
    }

    private void onSession(ConnectionState state, @Nullable ServerSession session) {
        if (state == ConnectionState.EXPIRED && awaited != null) {
            look();
        }
    }

    // ---- ending

    private void onTimeUp() {
        if (core.session().state() == ConnectionState.CONNECTED) {
            after(GRACE_MILLIS, this::onNoAnswer);
        } else {
            onNoAnswer();
        }
        hurry();
    }

    private void onNoAnswer() {
        if (leaving != null) {
            succeed(leaving);
        } else {
            fail(new ServiceUnavailableException(what + ": timed out waiting for a response; last error: "
                    + core.session().lastTrouble()));
        }
    }

    @Override
    public void withdraw() {
        if (!succeed(nothing)) {
            var unused = result().thenAccept(this::giveBack);
        }
        hurry();
    }

    private void hurry() {
        late = true;
        if (awaited != null) {
            look();
        }
    }

    private void finish(T result) {
        core.session().removeListener(sessionListener);
        if (!succeed(result)) {
            giveBack(result);
        }
    }

    private void stop(ResultCode code) {
        stop(ClientExceptions.of(core, what, code));
    }

    private void stop(LatchkeyException why) {
        unwatch();
        core.session().removeListener(sessionListener);
        if (home != null) {
            var unused = NodeRemoval.of(core, path(own), home);
        }
        fail(why);
    }

    @Override
    protected void onEnd() {
        // the recipe ends by itself, perhaps later
    }
}
