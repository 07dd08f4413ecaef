package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.LockTestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;

/** Runs the lock client's lease loss tests against a Latchkey server. Sessions behave the same in both protocols. */
class LeaseLossOnLatchkeyTest {
    private static ClientTestBed extended() {
        return new ClientTestBed(new LockTestServer(), false);
    }

    @Nested
    class LostOwnership extends LostOwnershipTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class LostLease extends LostLeaseTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class DeadWaiters extends DeadWaitersTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class Renewal extends RenewalTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }
}
