package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;

import io.latchkey.client.testing.ClientTestBed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A connection that breaks between two events of one transaction: the second must come by the next connection. */
class LostWakeUpTest extends ClientTestBase {
    private static final List<String> POOLS = List.of("one", "two");
    /** Of each pool: its permits, how many there are, and the place in the queue. */
    private static final int WATCHES = 3 * POOLS.size();

    @Test
    void permits_that_one_transaction_frees_wake_all_who_wait() throws Exception {
        LockClient holder = bench.direct();
        LockClient waiter = bench.open(
                bench.options(bench.proxy.address(), ClientTestBed.STEADY).stockProtocol(true));
        List<CompletableFuture<LockLease>> waiting = new ArrayList<>();
        for (String pool : POOLS) {
            holder.semaphore(pool, 1).acquire();
            waiting.add(waiter.semaphore(pool, 1)
                    .acquireAsync(AcquireOptions.waitForever())
                    .toCompletableFuture());
        }
        until("both watch", () -> waiter.core.session().watchCount() == WATCHES);
        bench.proxy.cutBehindNextEvent();
        holder.close();
        for (CompletableFuture<LockLease> one : waiting) {
            get(one).close();
        }
    }
}
