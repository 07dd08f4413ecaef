package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Request;

/** Mistakes of servers with locks. */
final class LockMistakes {
    private LockMistakes() {}

    static final class GrantNotTold extends PlantedMistake {
        @Override
        boolean losesGrant(long zxid) {
            return zxid % 8 == 0;
        }
    }

    static final class RemovalNotTold extends PlantedMistake {
        @Override
        boolean losesRemoval(long zxid) {
            return true;
        }
    }

    static final class TombstoneLeftOut extends PlantedMistake {
        @Override
        Request expiry(long session) {
            return new Request.CloseSession(session);
        }
    }

    static final class TombstonesForgotten extends PlantedMistake {
        @Override
        boolean forgetsTombstones() {
            return true;
        }
    }

    static final class PingsAnsweredAlone extends PlantedMistake {
        @Override
        boolean answersPingsAlone() {
            return true;
        }
    }
}
