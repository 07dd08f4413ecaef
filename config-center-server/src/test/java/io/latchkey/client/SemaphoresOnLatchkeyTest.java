package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.LockTestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the lock client's semaphore tests against a Latchkey server, with both protocols. */
class SemaphoresOnLatchkeyTest {
    private static ClientTestBed extended() {
        return new ClientTestBed(new LockTestServer(), false);
    }

    private static ClientTestBed stock() {
        return new ClientTestBed(new LockTestServer(), true);
    }

    @Nested
    class Semaphores extends SemaphoreTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    @Tag("e2e")
    class StockSemaphores extends SemaphoreTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }
}
