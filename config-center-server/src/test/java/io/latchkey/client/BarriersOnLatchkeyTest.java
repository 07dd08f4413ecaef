package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.LockTestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the lock client's barrier tests against a Latchkey server. */
@Tag("e2e")
class BarriersOnLatchkeyTest {
    private static ClientTestBed extended() {
        return new ClientTestBed(new LockTestServer(), false);
    }

    @Nested
    class Barriers extends BarrierTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class DoubleBarriers extends DoubleBarrierTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class LossesAtDoubleBarriers extends DoubleBarrierLossTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }
}
