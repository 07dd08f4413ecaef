package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;

import io.latchkey.client.testing.ClientTestBed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** If the connection breaks between two watch events of one transaction, the second must arrive after the reconnect. */
class LostWakeUpTest extends ClientTestBase {
    private static final List<String> POOLS = List.of("one", "two");
    /** Three watches per semaphore: its leases, its maximum and the waiter's queue entry. */
    private static final int WATCHES = 3 * POOLS.size();

    @Test
    void disconnect_between_events_of_one_transaction_loses_no_wake_up() throws Exception {
        LockClient holder = bench.direct();
        LockClient waiter = bench.open(bench.options(bench.proxy.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .stockProtocol(true));
        List<CompletableFuture<LockLease>> waiting = new ArrayList<>();
        for (String pool : POOLS) {
            holder.semaphore(pool, 1).acquire();
            waiting.add(waiter.semaphore(pool, 1)
                    .acquireAsync(AcquireOptions.waitForever())
                    .toCompletableFuture());
        }
        until("both watches are set", () -> waiter.core.session().watchCount() == WATCHES);
        bench.proxy.cutAfterNextEvent();
        holder.close();
        for (CompletableFuture<LockLease> one : waiting) {
            get(one).close();
        }
    }
}
