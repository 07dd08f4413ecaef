package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Request;

/** Mistakes of servers with locks. */
final class LockMutations {
    private LockMutations() {}

    static final class GrantNotTold extends Mutation {
        @Override
        boolean losesGrant(long zxid) {
            return zxid % 8 == 0;
        }
    }

    static final class RemovalNotTold extends Mutation {
        @Override
        boolean losesRemoval(long zxid) {
            return true;
        }
    }

    static final class TombstoneLeftOut extends Mutation {
        @Override
        Request expiry(long session) {
            return new Request.CloseSession(session);
        }
    }

    static final class TombstonesForgotten extends Mutation {
        @Override
        boolean forgetsTombstones() {
            return true;
        }
    }

    static final class PingsAnsweredAlone extends Mutation {
        @Override
        boolean answersPingsAlone() {
            return true;
        }
    }
}
