package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.server.zk.LockTestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;

/** Runs the lock client's mutex tests against a Latchkey server, with the native lock protocol. */
class LocksOnLatchkeyTest {
    private static ClientTestBed extended() {
        return new ClientTestBed(new LockTestServer(), false);
    }

    @Nested
    class Fairness extends FairnessTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }

        @Override
        int requestsPerHandoff() {
            return 0;
        }
    }

    @Nested
    class LostReplies extends LostRepliesTest {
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
    class CuratorInterop extends CuratorInteropTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class Guard extends GuardTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class HoldOptions extends HoldOptionsTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }
}
