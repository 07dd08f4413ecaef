package io.latchkey.client;

import io.latchkey.client.testing.Bench;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.server.zk.BenchNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;

/** What the other kinds of coordination must withstand on Apache ZooKeeper, they must withstand on this server. */
class CoordinationOnLatchkeyTest {
    private static Bench extended() {
        return new Bench(new BenchNode(), false);
    }

    @Nested
    class Counters extends CounterTest {
        @Override
        Bench bench(Path home) {
            return extended();
        }
    }

    @Nested
    class Election extends ElectionTest {
        @Override
        Bench bench(Path home) {
            return extended();
        }

        @Override
        int makesEntry() {
            return FaultProxy.ACQUIRE;
        }
    }

    @Nested
    class LockViews extends LockViewTest {
        @Override
        Bench bench(Path home) {
            return extended();
        }
    }

    @Nested
    class Groups extends GroupTest {
        @Override
        Bench bench(Path home) {
            return extended();
        }
    }
}
