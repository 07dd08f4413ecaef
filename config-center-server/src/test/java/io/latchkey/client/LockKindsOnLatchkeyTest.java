package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.server.zk.LockTestServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the lock client's read-write lock and multi-lock tests against a Latchkey server, with both protocols. */
class LockKindsOnLatchkeyTest {
    private static ClientTestBed extended() {
        return new ClientTestBed(new LockTestServer(), false);
    }

    private static ClientTestBed stock() {
        return new ClientTestBed(new LockTestServer(), true);
    }

    @Nested
    class ReadWrite extends ReadWriteLockTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class CuratorReadWrite extends CuratorReadWriteTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class StockReadWrite extends ReadWriteLockTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }

    @Nested
    class StockCuratorReadWrite extends CuratorReadWriteTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }

    @Nested
    class Multi extends MultiLockTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }

        @Override
        int createEntriesOpcode() {
            return FaultProxy.ACQUIRE;
        }
    }

    @Nested
    @Tag("e2e")
    class StockMulti extends MultiLockTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }

    @Nested
    class AbortedWaits extends AbortedWaitsTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }

        @Override
        List<Integer> requestsFor(WaitTarget goal) {
            return List.of(goal == WaitTarget.SEMAPHORE ? FaultProxy.TAKE_PERMITS : FaultProxy.ACQUIRE);
        }

        @Override
        List<Integer> requestsWhenContended(WaitTarget goal) {
            return requestsFor(goal);
        }
    }

    @Nested
    @Tag("e2e")
    class StockAbortedWaits extends AbortedWaitsTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }
}
