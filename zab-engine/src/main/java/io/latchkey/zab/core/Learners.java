package io.latchkey.zab.core;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of all servers, including itself, and the quorum checks based on it. Only voters count, by weight
 * and with the disk label in the configuration. Observers and non-members do not.
 */
final class Learners implements Iterable<Learner> {
    private final ZabConfig config;
    private final @Nullable Learner[] byId = new Learner[Member.ID_MAX + 1];
    private final List<Learner> inOrder = new ArrayList<>(); // Ordered by id.
    private QuorumConfig quorum;

    Learners(ZabConfig config, QuorumConfig quorum) {
        this.config = config;
        this.quorum = quorum;
        quorum.ids().forEach(this::of);
        of(config.self());
    }

    /** Switches to a new configuration. */
    void changeTo(QuorumConfig next) {
        quorum = next;
        quorum.ids().forEach(this::of);
        inOrder.forEach(l -> l.updateVoterStatus(next));
    }

    @Override
    public Iterator<Learner> iterator() {
        return inOrder.iterator();
    }

    /** Returns the learner with this id, creating it if necessary. */
    Learner of(int id) {
        Learner known = byId[id];
        if (known != null) {
            return known;
        }
        Learner l = new Learner(id);
        byId[id] = l;
        int at = 0;
        while (at < inOrder.size() && inOrder.get(at).id < id) {
            at++;
        }
        inOrder.add(at, l);
        return l;
    }

    private boolean isQuorum(Predicate<Learner> member) {
        return quorum.isQuorum(m -> of(m.id()).matches(m) && member.test(of(m.id())));
    }

    boolean haveSessions() {
        return isQuorum(Learner::hasSession);
    }

    /**
     * Returns the highest epoch accepted by any server with a session, member or not. The next epoch must exceed it.
     */
    long highestAcceptedEpoch() {
        long highest = 0;
        for (Learner l : inOrder) {
            if (l.hasSession()) {
                highest = Math.max(highest, l.acceptedEpoch());
            }
        }
        return highest;
    }

    /**
     * Returns whether a quorum has promised the leader's epoch and the leader's own promise is durable. Without the
     * latter, it could deliver and snapshot transactions of an epoch that it forgets in a crash.
     */
    boolean havePromised() {
        return of(config.self()).hasPromised() && isQuorum(Learner::hasPromised);
    }

    /** Returns whether a quorum can still promise this epoch. If not, waiting is pointless. */
    boolean mayGetQuorum(IntPredicate isLinked) {
        return quorum.isQuorum(m -> {
            Learner l = of(m.id());
            boolean right = l.matches(m) || !l.hasSession();
            boolean reachable = m.id() == config.self() || isLinked.test(m.id());
            return right && (l.hasPromised() || (!l.hadAlreadyPromised() && reachable));
        });
    }

    /** Returns whether the leader and the given server form a quorum. */
    boolean isQuorumWith(Learner one) {
        return isQuorum(l -> l == one || l.id == config.self());
    }

    /** Returns whether the up-to-date voters form a quorum of {@code next}. */
    boolean isQuorumUpToDate(QuorumConfig next) {
        return next.isQuorum(m -> of(m.id()).matches(m) && isCurrent(of(m.id())));
    }

    /** Returns whether the given voter, with that disk, is up to date. */
    boolean isCurrent(Member m) {
        return of(m.id()).matches(m) && isCurrent(of(m.id()));
    }

    private boolean isCurrent(Learner l) {
        return l.id == config.self() || l.isUpToDate();
    }

    /**
     * Returns whether contact with a quorum has timed out, regardless of sessions. A server that briefly loses its link
     * can thus rejoin without a new epoch.
     */
    boolean isQuorumSilent() {
        return !isQuorum(l -> l.id == config.self() || !isSilent(l));
    }

    /** Returns whether the learner has timed out. One that is still synchronizing may be busy with a full snapshot. */
    boolean isSilent(Learner l) {
        boolean synchronizing = l.hasSession() && !l.isUpToDate();
        return l.quietTicks() > (synchronizing ? config.initLimitTicks() : config.syncLimitTicks());
    }

    /** Returns the latest round confirmed by a quorum that includes the leader. */
    long confirmedRound(long requested) {
        return quorum.reachedByQuorum(m -> {
            Learner l = of(m.id());
            if (!l.matches(m)) {
                return 0;
            }
            return l.id == config.self() ? requested : l.confirmedRound();
        });
    }

    /** Returns the members with each voter's current disk label, falling back to the label in the configuration. */
    List<Member> withCurrentDisks(List<Member> members) {
        List<Member> present = new ArrayList<>();
        for (Member m : members) {
            present.add(m.isVoter() ? m.withDisk(currentDisk(m)) : m);
        }
        return present;
    }

    private long currentDisk(Member m) {
        Learner l = of(m.id());
        if (isCurrent(l)) {
            return l.disk();
        }
        Member known = quorum.member(m.id());
        return known == null ? m.disk() : known.disk();
    }
}
