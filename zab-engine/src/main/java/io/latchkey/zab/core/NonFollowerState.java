package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Commit;
import io.latchkey.zab.core.Message.CommitIfDurable;
import io.latchkey.zab.core.Message.LeaderInfo;
import io.latchkey.zab.core.Message.NewLeader;
import io.latchkey.zab.core.Message.Propose;
import io.latchkey.zab.core.Message.Snap;
import io.latchkey.zab.core.Message.Trunc;
import io.latchkey.zab.core.Message.UpToDate;

/**
 * Base class of the roles that follow no leader. Ignores messages that only a leader sends, since they belong to an
 * ended follower session.
 */
abstract class NonFollowerState extends RoleState {
    private static final String IGNORE_REASON = "from a previous follower session";

    NonFollowerState(Zab zab) {
        super(zab);
    }

    @Override
    public final void onLeaderInfo(int from, LeaderInfo m) {
        ignore(m, IGNORE_REASON);
    }

    @Override
    public final void onTrunc(int from, Trunc m) {
        ignore(m, IGNORE_REASON);
    }

    @Override
    public final void onSnap(int from, Snap m) {
        ignore(m, IGNORE_REASON);
    }

    @Override
    public final void onNewLeader(int from, NewLeader m) {
        ignore(m, IGNORE_REASON);
    }

    @Override
    public final void onUpToDate(int from, UpToDate m) {
        ignore(m, IGNORE_REASON);
    }

    @Override
    public final void onPropose(int from, Propose m) {
        ignore(m, IGNORE_REASON);
    }

    @Override
    public final void onCommit(int from, Commit m) {
        ignore(m, IGNORE_REASON);
    }

    @Override
    public final void onCommitIfDurable(int from, CommitIfDurable m) {
        ignore(m, IGNORE_REASON);
    }
}
