package io.latchkey.server.monitoring;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.LearnerStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.util.Locale;
import java.util.function.Predicate;

/** A server's role in the cluster, in ZooKeeper's terms. */
public record ServerMode(ServerState state, EngineStatus engine, QuorumConfig members, boolean readOnly) {
    public ServerMode(ServerReport report) {
        this(report.state(), report.engine(), report.members(), report.readOnlyMode());
    }

    /** Returns whether the server has no peers. */
    public boolean isStandalone() {
        return members.members().size() == 1 && engine.learners().isEmpty();
    }

    public boolean leading() {
        return engine.state().role() == Role.LEADING;
    }

    public boolean observing() {
        Member self = members.member(state.serverId());
        return self != null && self.kind() == Member.MemberType.OBSERVER;
    }

    /** Returns {@code standalone}, {@code leader}, {@code follower}, {@code observer} or {@code read-only}. */
    public String mode() {
        if (readOnly) {
            return "read-only";
        }
        if (leading()) {
            return isStandalone() ? "standalone" : "leader";
        }
        return observing() ? "observer" : "follower";
    }

    /** Returns the role and protocol phase, such as {@code following - broadcast}. */
    public String peerState() {
        String role = leading()
                ? "leading"
                : engine.state().role() == Role.LOOKING ? "looking" : observing() ? "observing" : "following";
        Phase phase = engine.state().phase();
        return phase == Phase.ELECTION ? role : role + " - " + phase.name().toLowerCase(Locale.ROOT);
    }

    public long voters() {
        return members.members().stream().filter(Member::isVoter).count();
    }

    /** Returns the number of servers connected to this leader. */
    public long learners() {
        return count(LearnerStatus::linked);
    }

    public long syncedFollowers() {
        return synced(learner -> members.isVoter(learner.serverId()));
    }

    public long syncedObservers() {
        return synced(learner -> isObserver(learner.serverId()));
    }

    /** Returns the number of followers without a vote, which are about to get one or lost it with their disk. */
    public long syncedWithoutVote() {
        return synced(learner -> !members.isVoter(learner.serverId()) && !isObserver(learner.serverId()));
    }

    public boolean isObserver(int server) {
        Member member = members.member(server);
        return member != null && member.kind() == Member.MemberType.OBSERVER;
    }

    private long synced(Predicate<LearnerStatus> which) {
        return count(which.and(LearnerStatus::linked).and(LearnerStatus::upToDate));
    }

    private long count(Predicate<LearnerStatus> which) {
        return engine.learners().stream().filter(which).count();
    }
}
