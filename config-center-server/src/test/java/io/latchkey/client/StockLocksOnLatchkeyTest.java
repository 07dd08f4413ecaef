package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.LockTestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the lock client's mutex tests against a Latchkey server, with only the stock ZooKeeper protocol. */
@Tag("e2e")
class StockLocksOnLatchkeyTest {
    private static ClientTestBed stock() {
        return new ClientTestBed(new LockTestServer(), true);
    }

    @Nested
    class Fairness extends FairnessTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }

    @Nested
    class LostReplies extends LostRepliesTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }

    @Nested
    class CuratorInterop extends CuratorInteropTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }

    @Nested
    class DeadWaiters extends DeadWaitersTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }
}
