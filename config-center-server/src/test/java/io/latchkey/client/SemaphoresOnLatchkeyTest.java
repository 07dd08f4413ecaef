package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.BenchNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;

/** Permits, as on Apache ZooKeeper: on this server, in both ways. */
class SemaphoresOnLatchkeyTest {
    private static ClientTestBed extended() {
        return new ClientTestBed(new BenchNode(), false);
    }

    private static ClientTestBed stock() {
        return new ClientTestBed(new BenchNode(), true);
    }

    @Nested
    class Semaphores extends SemaphoreTest {
        @Override
        ClientTestBed bench(Path home) {
            return extended();
        }
    }

    @Nested
    class StockSemaphores extends SemaphoreTest {
        @Override
        ClientTestBed bench(Path home) {
            return stock();
        }
    }
}
