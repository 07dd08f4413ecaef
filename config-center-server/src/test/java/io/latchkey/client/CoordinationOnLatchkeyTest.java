package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.server.zk.LockTestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;

/** Runs the lock client's tests of counters, elections, groups and other recipes against a Latchkey server. */
class CoordinationOnLatchkeyTest {
    private static ClientTestBed extended() {
        return new ClientTestBed(new LockTestServer(), false);
    }

    @Nested
    class Counters extends CounterTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class Election extends ElectionTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }

        @Override
        int createEntryOpcode() {
            return FaultProxy.ACQUIRE;
        }
    }

    @Nested
    class CuratorRecipes extends CuratorRecipesTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }

        @Override
        int createOpcode() {
            return FaultProxy.ACQUIRE;
        }
    }

    @Nested
    class CloseUnblocks extends CloseUnblocksTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class LockViews extends LockViewTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class Groups extends GroupTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }
}
