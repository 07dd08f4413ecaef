package io.latchkey.zab.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Role-specific behavior. Each role is a subclass, and an instance lives as long as the role. */
abstract class RoleState implements Message.Receiver {
    final Zab zab;

    RoleState(Zab zab) {
        this.zab = zab;
    }

    abstract Role role();

    abstract Phase phase();

    /** Returns the leader's id, or -1. */
    abstract int leader();

    /** Starts the role, which may end before this call returns. */
    abstract void enter();

    /** Called when the role ends. */
    abstract void leave();

    abstract void onTick();

    /** Called when this server's disk has acquired a voter label. */
    void onLabelled() {}

    /** Called when the local disk stalls or recovers; see {@link Zab#isDiskStalled}. */
    void onDiskStallChanged() {}

    abstract void onLinkUp(int peer);

    abstract void onLinkDown(int peer);

    abstract boolean onPropose(byte[] bytes, int from, @Nullable QuorumConfig config);

    /** Returns the zxid of the next proposal, or {@link Zxid#NONE} if this server cannot propose. */
    abstract long nextZxid();

    abstract List<ZabStatus.LearnerStatus> learners();

    // Leader-only operations.

    long maxPossiblyCommitted() {
        return zab.history.committed();
    }

    @Nullable
    QuorumConfig nextConfig() {
        return null;
    }

    @Nullable
    QuorumConfig nextConfigTowards(List<Member> members) {
        return null;
    }

    boolean onTransfer(int successor) {
        return false;
    }

    long confirm() {
        return 0;
    }

    /** Ignores a message explicitly, documenting the reason at the call site. */
    final void ignore(Message m, String reason) {
        zab.ignored(m, reason);
    }
}
