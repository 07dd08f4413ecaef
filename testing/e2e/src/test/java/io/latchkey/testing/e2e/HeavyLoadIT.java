package io.latchkey.testing.e2e;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the tests of other classes with larger workloads. */
@Tag("long")
class HeavyLoadIT {
    @Nested
    class KilledServers extends ServerCrashIT {
        @Override
        int writesPerStep() {
            return 500;
        }
    }

    @Nested
    class LeaderChanges extends LeaderChangeIT {
        @Override
        int writesPerStep() {
            return 1_000;
        }
    }

    @Nested
    class MembershipChanges extends MembershipIT {
        @Override
        int writesPerStep() {
            return 500;
        }
    }

    @Nested
    class MixedLocks extends MixedLocksIT {
        @Override
        int turnsPerStep() {
            return 200;
        }
    }
}
