package io.latchkey.client.internal.barrier;

import io.latchkey.client.Attendance;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.DDoubleBarrier;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LossReason;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.recipe.Recipe;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.NodeState;
import io.latchkey.client.internal.watch.NodeWatches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A double barrier: a znode with one child per member, and a {@code ready} child that signals that the members have
 * entered.
 */
public final class NodeDoubleBarrier implements DDoubleBarrier {
    /** Bounded because one transaction checks all members. */
    private static final int MEMBERS_MAX = 1_000;

    private final NodeWatches watches;
    private final RecipePath recipePath;
    private final int members;

    public NodeDoubleBarrier(SharedClientState core, NodeWatches watches, String name, int members) {
        List<String> levels = Arrays.asList(name.split("/", -1));
        if (levels.lastIndexOf(EnterAttempt.READY) > 0) {
            throw new IllegalArgumentException("'" + EnterAttempt.READY
                    + "' is reserved and may only be the first segment of the name '" + name + "'");
        }
        if (members < 1 || members > MEMBERS_MAX) {
            throw new IllegalArgumentException(
                    "the number of barrier members must be between 1 and " + MEMBERS_MAX + ", but is " + members);
        }
        this.watches = watches;
        this.recipePath = new RecipePath(core.options().lockRoot(), "_double_barriers", name);
        this.members = members;
    }

    @Override
    public String name() {
        return recipePath.name();
    }

    @Override
    public int members() {
        return members;
    }

    @Override
    public CompletionStage<Optional<Attendance>> enterAsync(Duration wait) {
        return new EnterAttempt(watches, recipePath, members, wait).async();
    }

    @Override
    public Optional<Attendance> enter(Duration wait) throws InterruptedException {
        return new EnterAttempt(watches, recipePath, members, wait).await();
    }

    @Override
    public String toString() {
        return "DDoubleBarrier[" + name() + ", " + members + "]";
    }

    /**
     * One member's attempt to enter. It creates its node and counts the members. The member that completes the count
     * creates {@code ready}, in a transaction that checks every member. The others have entered only if {@code ready}
     * is newer than their own node. An older {@code ready} may be stale or belong to members that are leaving.
     */
    private static final class EnterAttempt extends Recipe<Optional<Attendance>> {
        /** The name of the node that signals that the members have entered. */
        static final String READY = "ready";

        private final int members;
        /** The creation zxid of this member's node, or 0 until it has been observed. */
        private long ownCzxid;

        EnterAttempt(NodeWatches watches, RecipePath recipePath, int members, Duration atMost) {
            super(
                    watches,
                    "double barrier " + recipePath.name(),
                    recipePath,
                    List.of(watches.core().newId().toString(), READY),
                    Optional.empty());
            this.members = members;
            setTimeout(millis(atMost));
        }

        @Override
        protected Step<Optional<Attendance>> next(ObservedState seen) {
            long created = seen.czxid(own);
            if (created == 0 && ownCzxid != 0) {
                throw new LatchkeyException(what + ": the member's znode has been removed");
            } else if (created == 0) {
                return seen.timedOut()
                        ? new Leave<>(Optional.empty())
                        : new Write<>(ZkRequest.createNode(path(own), owner(), ZkRequest.NodeMode.EPHEMERAL));
            }
            ownCzxid = created;
            long ready = seen.czxid(READY);
            if (ready > ownCzxid) {
                return new Done<>(Optional.of(enter(ready)));
            } else if (seen.version(own) > 0 || seen.cancelled()) {
                return new Leave<>(
                        Optional.empty()); // It was marked before being counted, or the attempt was cancelled.
            }
            List<String> others = new ArrayList<>(seen.names());
            others.removeAll(List.of(own, READY));
            if (others.size() + 1 >= members) {
                if (!seen.children().keySet().containsAll(others)) {
                    return new ReadChildren<>(others);
                }
                List<String> counted = others.stream()
                        .filter(name -> isCounted(seen.children().get(name)))
                        .toList();
                if (counted.size() + 1 >= members) {
                    return admit(seen, counted.subList(0, members - 1));
                }
            }
            if (seen.timedOut()) {
                return new Write<>(
                        ZkRequest.writeNode(path(own), owner(), -1)); // Mark the node so that it is no longer counted.
            } else if (ready != 0 && others.isEmpty()) {
                // Left by crashed members. Curator clients would assume that members are inside.
                return new Write<>(List.of(checkUnchanged(seen), ZkRequest.deleteNode(path(READY), -1)));
            }
            return new AwaitChange<>(READY, ready); // The next member to arrive recounts.
        }

        /** Returns false for children that are not members or are about to leave. */
        private static boolean isCounted(@Nullable NodeStat child) {
            return child != null && child.ephemeralOwner() != 0 && child.version() == 0;
        }

        private Step<Optional<Attendance>> admit(ObservedState seen, List<String> others) {
            List<ZkRequest<?>> parts = new ArrayList<>(members + 3);
            parts.add(bumpVersion(seen));
            parts.add(ZkRequest.checkNode(path(own), 0));
            others.forEach(name -> parts.add(ZkRequest.checkNode(path(name), 0)));
            if (seen.czxid(READY) != 0) {
                parts.add(ZkRequest.deleteNode(path(READY), -1));
            }
            parts.add(ZkRequest.createNode(path(READY), null, ZkRequest.NodeMode.PERSISTENT));
            return new Write<>(parts);
        }

        private Attendance enter(long ready) {
            ServerSession session = home;
            if (session == null || !session.alive()) {
                throw ClientExceptions.of(core, what, ResultCode.SESSION_EXPIRED);
            }
            EnteredMember entered = new EnteredMember(watches, at, own, session, ready);
            entered.startWatching();
            return entered;
        }

        @Override
        protected void releaseUnclaimed(Optional<Attendance> result) {
            result.ifPresent(Attendance::close);
        }
    }

    /**
     * One member's attempt to leave, using Curator's algorithm. The first member by name stays until all others have
     * left. The others delete their nodes immediately and wait for the first. Each thus watches only one node, and the
     * last deletes {@code ready} together with its own node. Members newer than the initial {@code ready} belong to the
     * next round and are ignored.
     */
    private static final class LeaveAttempt extends Recipe<Boolean> {
        private static final String READY = EnterAttempt.READY;
        /** The zxid of a node that is deleted or not a member. Compares as newer than all others. */
        private static final long NO_MEMBER = Long.MAX_VALUE;

        private final ServerSession session;
        /** The creation zxids of the members' nodes. Names are never reused, so each is read only once. */
        private final Map<String, Long> czxids = new HashMap<>();

        private long ready;
        private boolean begun;

        LeaveAttempt(
                NodeWatches watches, RecipePath recipePath, String ownNodeName, ServerSession session, long ready) {
            super(watches, "double barrier " + recipePath.name(), recipePath, List.of(ownNodeName, READY), false);
            this.session = session;
            this.home = session;
            this.ready = ready;
        }

        /** Fails the attempt because the membership was lost. */
        void failLost() {
            fail(wasLost());
        }

        private LeaseLostException wasLost() {
            return new LeaseLostException(what + ": this member is no longer inside the barrier");
        }

        @Override
        protected Step<Boolean> next(ObservedState seen) {
            boolean there = seen.czxid(own) != 0 && session.alive();
            if (!begun && !there) {
                throw wasLost();
            } else if (!begun) {
                begun = true;
                ready = Math.max(ready, seen.czxid(READY));
            }
            seen.children().forEach((name, stat) -> czxids.put(name, czxidOf(stat)));
            List<String> others = new ArrayList<>(seen.names());
            others.removeAll(List.of(own, READY));
            int before = there ? -1 - Collections.binarySearch(others, own) : others.size();
            String other = findOlder(others.subList(0, before));
            boolean first = there && other == null;
            if (first) { // Wait for the last member, and repeat.
                Collections.reverse(others);
                other = findOlder(others.subList(0, others.size() - before));
            }
            if (other == null) {
                return leaveLast(seen, there, others);
            } else if (!czxids.containsKey(other)) {
                return new ReadChildren<>(List.of(other));
            } else if (there && (!first || seen.timedOut())) {
                return new Write<>(ZkRequest.deleteNode(path(own), -1));
            } else if (seen.timedOut()) {
                return new Done<>(false);
            } else if (first && seen.version(own) == 0) {
                return new Write<>(ZkRequest.writeNode(
                        path(own), owner(), -1)); // Mark the node so that it is not counted as arriving.
            }
            return new AwaitChange<>(other, czxids.get(other));
        }

        private static long czxidOf(@Nullable NodeStat child) {
            return child == null || child.ephemeralOwner() == 0 ? NO_MEMBER : child.czxid();
        }

        /**
         * Returns the first member that entered, or may have entered, before {@code ready}, or null if there is none.
         */
        private @Nullable String findOlder(List<String> names) {
            return names.stream()
                    .filter(name -> czxids.getOrDefault(name, 0L) < ready)
                    .findFirst()
                    .orElse(null);
        }

        /**
         * Leaves as the last member, deleting {@code ready} unless other members entered through it. It may also be
         * left behind if two members leave concurrently and each assumes that the other is last.
         */
        private Step<Boolean> leaveLast(ObservedState seen, boolean there, List<String> others) {
            long present = seen.czxid(READY);
            List<ZkRequest<?>> parts = new ArrayList<>(3);
            parts.add(checkUnchanged(seen));
            if (there) {
                parts.add(ZkRequest.deleteNode(path(own), -1));
            }
            if (present != 0 && others.stream().allMatch(name -> czxids.getOrDefault(name, 0L) > present)) {
                parts.add(ZkRequest.deleteNode(path(READY), -1));
            }
            return parts.size() == 1 ? new Done<>(true) : new Write<>(parts);
        }

        @Override
        protected void releaseUnclaimed(Boolean allLeft) {
            // Nothing to release.
        }
    }

    /** A member that has entered, until it leaves or its node is deleted. */
    private static final class EnteredMember implements Attendance {
        private enum State {
            IN,
            LEAVING,
            LOST
        }

        private final SharedClientState core;
        private final NodeWatches watches;
        private final RecipePath recipePath;
        private final String ownNodeName;
        private final ServerSession ownerSession;
        private final AtomicReference<State> state = new AtomicReference<>(State.IN);
        private final CompletableFuture<LossReason> lost = new CompletableFuture<>();
        private final LeaveAttempt leaving;
        private final Consumer<NodeState> nodeListener = this::onNodeState;
        private final SessionListener sessionListener = this::onSession;

        /** Wraps a member that is known to have entered. */
        EnteredMember(
                NodeWatches watches,
                RecipePath recipePath,
                String ownNodeName,
                ServerSession ownerSession,
                long ready) {
            this.core = watches.core();
            this.watches = watches;
            this.recipePath = recipePath;
            this.ownNodeName = ownNodeName;
            this.ownerSession = ownerSession;
            this.leaving = new LeaveAttempt(watches, recipePath, ownNodeName, ownerSession, ready);
        }

        // Event loop methods.

        /** Starts watching for the node's deletion. */
        void startWatching() {
            core.session().addListener(sessionListener);
            watches.add(recipePath.path() + "/" + ownNodeName, nodeListener);
        }

        private void forget() {
            core.session().removeListener(sessionListener);
            watches.remove(recipePath.path() + "/" + ownNodeName, nodeListener);
        }

        private void onNodeState(NodeState sight) {
            if (sight.absent()) {
                lose(LossReason.ENTRY_REMOVED);
            }
        }

        private void onSession(ConnectionState now, @Nullable ServerSession serverSession) {
            if (now == ConnectionState.EXPIRED && serverSession == ownerSession) {
                lose(LossReason.SESSION_EXPIRED);
            } else if (now == ConnectionState.CLOSED) {
                lose(LossReason.CLIENT_CLOSED);
            }
        }

        private void lose(LossReason reason) {
            if (state.compareAndSet(State.IN, State.LOST)) {
                forget();
                leaving.failLost();
                lost.complete(reason);
            }
        }

        // Application methods.

        @Override
        public boolean isValid() {
            return state.get() == State.IN && ownerSession.alive();
        }

        @Override
        public CompletionStage<LossReason> lost() {
            return core.callbacks().publish(lost);
        }

        @Override
        public void onLost(Consumer<LossReason> callback, Executor executor) {
            Objects.requireNonNull(callback, "callback");
            Objects.requireNonNull(executor, "executor");
            var unused =
                    lost.thenAccept(reason -> core.callbacks().dispatchTo(executor, () -> callback.accept(reason)));
        }

        private LeaveAttempt leaving(long millis) {
            if (state.get() == State.IN && !ownerSession.alive()) {
                core.onLoop(() -> lose(LossReason.SESSION_EXPIRED)); // The event loop has not processed the expiry yet.
            } else if (state.compareAndSet(State.IN, State.LEAVING)) {
                core.onLoop(() -> {
                    forget();
                    leaving.setTimeout(millis);
                });
            }
            return leaving;
        }

        @Override
        public CompletionStage<Boolean> leaveAsync(Duration wait) {
            return leaving(PendingOperation.millis(wait)).async();
        }

        @Override
        public boolean leave(Duration wait) throws InterruptedException {
            long millis = PendingOperation.millis(wait);
            core.checkMayWait();
            return leaving(millis).await();
        }

        @Override
        public void close() {
            core.onLoop(leaving(0)::start);
        }

        @Override
        public String toString() {
            return "Attendance[" + recipePath.name() + ", " + ownNodeName + (isValid() ? ", in]" : ", not in]");
        }
    }
}
