package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.server.AgedState;
import io.latchkey.server.zk.LockTestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the lock client's tests on znodes whose versions and sequence numbers wrap during each test. */
@Tag("long")
class AgedRecipesTest {
    private static final long SIGNED_WRAP = 1L << 31;
    private static final long UNSIGNED_WRAP = 1L << 32;

    private static ClientTestBed aged(long wrap, boolean stockProtocol, String... paths) {
        return new ClientTestBed(
                new LockTestServer(new AgedState().withZnodes(wrap - AgedState.MARGIN, paths)), stockProtocol);
    }

    @Nested
    class Counters extends CounterTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/locks/_counters/hits", "/locks/_counters/shared");
        }
    }

    @Nested
    class NegativeCounters extends CounterTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(UNSIGNED_WRAP, false, "/locks/_counters/hits", "/locks/_counters/shared");
        }
    }

    @Nested
    class Fairness extends FairnessTest {
        @Override
        int requestsPerHandoff() {
            return 0;
        }

        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/locks/door", "/locks/baton", "/locks/crowd");
        }
    }

    @Nested
    class StockFairness extends FairnessTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, true, "/locks/door", "/locks/baton", "/locks/crowd");
        }
    }

    @Nested
    class ReadWrite extends ReadWriteLockTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/locks/door");
        }
    }

    @Nested
    class StockReadWrite extends ReadWriteLockTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(UNSIGNED_WRAP, true, "/locks/door");
        }
    }

    @Nested
    class Multi extends MultiLockTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/locks/a", "/locks/b");
        }

        @Override
        int createEntriesOpcode() {
            return FaultProxy.ACQUIRE;
        }
    }

    @Nested
    class LostReplies extends LostRepliesTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/locks/door");
        }

        @Override
        int createEntryOpcode() {
            return FaultProxy.ACQUIRE;
        }
    }

    @Nested
    class Semaphores extends SemaphoreTest {
        /** Curator misorders wrapped numbers, so its tests first follow the advice of the server's warning. */
        private void restartSequence() throws Exception {
            bench.server.remove("/locks/pool/locks");
        }

        @Test
        @Override
        void curator_and_latchkey_semaphores_wait_for_each_other() throws Exception {
            restartSequence();
            super.curator_and_latchkey_semaphores_wait_for_each_other();
        }

        @Test
        @Override
        void curator_and_latchkey_holders_never_exceed_the_maximum() throws Exception {
            restartSequence();
            super.curator_and_latchkey_holders_never_exceed_the_maximum();
        }

        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/locks/pool/locks", "/locks/pool/leases");
        }
    }

    @Nested
    class Election extends ElectionTest {
        /** The next two tests create the root themselves. */
        private void deleteRoot() throws Exception {
            bench.curator().delete().deletingChildrenIfNeeded().forPath("/elections");
        }

        @Test
        @Override
        void latch_reports_permission_denied_and_leads_once_permission_is_granted() throws Exception {
            deleteRoot();
            super.latch_reports_permission_denied_and_leads_once_permission_is_granted();
        }

        @Test
        @Override
        void repeated_join_failures_are_logged_once() throws Exception {
            deleteRoot();
            super.repeated_join_failures_are_logged_once();
        }

        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/elections/billing", "/elections/captain");
        }

        @Override
        int createEntryOpcode() {
            return FaultProxy.ACQUIRE;
        }
    }

    @Nested
    class Groups extends GroupTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/locks/_groups/web");
        }
    }

    @Nested
    class DoubleBarriers extends DoubleBarrierTest {
        @Override
        ClientTestBed bench(Path home) {
            return aged(SIGNED_WRAP, false, "/locks/_double_barriers/race");
        }
    }
}
