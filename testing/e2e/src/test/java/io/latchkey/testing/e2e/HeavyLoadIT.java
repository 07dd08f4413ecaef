package io.latchkey.testing.e2e;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** What other classes show with as much load as it takes, under more of it. */
@Tag("long")
class HeavyLoadIT {
    @Nested
    class KilledServers extends ThreeNodesIT {
        @Override
        int some() {
            return 500;
        }
    }

    @Nested
    class ChangesOfLeader extends LeaderChangeIT {
        @Override
        int some() {
            return 1_000;
        }
    }

    @Nested
    class ChangesOfMembers extends MembershipIT {
        @Override
        int some() {
            return 500;
        }
    }

    @Nested
    class MixedLocks extends MixedLocksIT {
        @Override
        int some() {
            return 200;
        }
    }

    @Nested
    class MixedKinds extends MixedKindsIT {
        @Override
        int some() {
            return 40;
        }
    }

    @Nested
    class SmallHeaps extends SmallHeapIT {
        @Override
        int seeds() {
            return 100;
        }
    }

    @Nested
    class Floods extends MemoryHarnessIT {
        @Override
        int seeds() {
            return 100;
        }
    }

    @Nested
    class FullEpochs extends FullEpochsIT {
        @Override
        int epochs() {
            return 40;
        }
    }
}
