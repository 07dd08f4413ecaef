package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A wait that is aborted while any of its requests is in flight must fail and leave no entry or watch. */
@Tag("e2e")
class AbortedWaitsTest extends ClientTestBase {
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    /** How the wait is aborted. */
    private enum Abort {
        CANCELLED,
        TIMED_OUT,
        SESSION_EXPIRED
    }

    /** Returns the opcodes that an uncontended acquisition sends. */
    List<Integer> requestsFor(WaitTarget target) {
        return switch (target) {
            case LOCK -> List.of(FaultProxy.CREATE_CONTAINER, FaultProxy.CREATE, FaultProxy.LIST);
            case MULTI_LOCK -> List.of(FaultProxy.CREATE_CONTAINER, FaultProxy.MULTI, FaultProxy.LIST);
            case SEMAPHORE ->
                List.of(FaultProxy.CREATE, FaultProxy.GET_DATA, FaultProxy.EXISTS, FaultProxy.LIST, FaultProxy.MULTI);
        };
    }

    /** Returns the additional opcodes that a contended acquisition sends. */
    List<Integer> requestsWhenContended(WaitTarget target) {
        return List.of(FaultProxy.GET_DATA);
    }

    @ParameterizedTest
    @EnumSource(Abort.class)
    @Tag("trap-02")
    void lock_wait_aborted_during_any_request_leaves_no_entry_or_watch(Abort abort) throws Exception {
        assertAbortCleansUp(WaitTarget.LOCK, abort);
    }

    @ParameterizedTest
    @EnumSource(Abort.class)
    @Tag("trap-38")
    void multi_lock_wait_aborted_during_any_request_leaves_no_entry_or_watch(Abort abort) throws Exception {
        assertAbortCleansUp(WaitTarget.MULTI_LOCK, abort);
    }

    @ParameterizedTest
    @EnumSource(Abort.class)
    @Tag("trap-07")
    void semaphore_wait_aborted_during_any_request_leaves_no_entry_or_watch(Abort abort) throws Exception {
        assertAbortCleansUp(WaitTarget.SEMAPHORE, abort);
    }

    private void assertAbortCleansUp(WaitTarget target, Abort abort) throws Exception {
        for (int request : requestsFor(target)) {
            assertAbortCleansUp(target, request, "free/" + request, abort);
        }
        for (int request : requestsWhenContended(target)) {
            String name = "held/" + request;
            AutoCloseable holder = get(target.acquireAsync(bench.direct(), name, FOREVER));
            assertAbortCleansUp(target, request, name, abort);
            holder.close();
        }
    }

    private void assertAbortCleansUp(WaitTarget target, int request, String name, Abort abort) throws Exception {
        int before = target.entries(bench, name);
        try (LockClient client = bench.behindProxy()) {
            if (before == 0 && request != FaultProxy.CREATE_CONTAINER) {
                get(target.acquireAsync(client, name, FOREVER)).close(); // creates the parent znodes
                until("the queue is empty", () -> target.entries(bench, name) == 0);
            }
            bench.proxy.holdNextRequest(request);
            AcquireOptions options = abort == Abort.TIMED_OUT ? AcquireOptions.within(Duration.ofMillis(200)) : FOREVER;
            CompletableFuture<? extends AutoCloseable> waiting = target.acquireAsync(client, name, options);
            until(
                    "request " + request + " is in flight, or the wait has ended",
                    () -> bench.proxy.held() || waiting.isDone());
            switch (abort) {
                case CANCELLED -> waiting.cancel(false);
                case TIMED_OUT -> assertThatThrownBy(() -> get(waiting)).isNotNull();
                case SESSION_EXPIRED ->
                    bench.server.expire(client.core.session().serverSession().id());
            }
            bench.proxy.heal();
            if (abort == Abort.SESSION_EXPIRED && request == FaultProxy.CREATE_CONTAINER) {
                get(waiting).close(); // the expired session owned no entry yet
            } else {
                assertThatThrownBy(() -> get(waiting)).isNotNull();
            }
            until("the request's entries are removed", () -> target.entries(bench, name) == before);
            get(client.lock("elsewhere").inspectAsync()); // ordered after all earlier requests
            until("no watch is left", () -> client.core.session().watchCount() == 0);
            assertThat(client.core.session().subscribedEntryCount()).isZero();
        }
    }

    @Test
    void acquire_on_a_closed_client_fails_as_unavailable() throws Exception {
        LockClient client = bench.direct();
        client.close();
        for (WaitTarget target : WaitTarget.values()) {
            for (AcquireOptions options : List.of(FOREVER, AcquireOptions.within(Waiting.BOUND))) {
                assertThatThrownBy(() -> get(target.acquireAsync(client, "door", options)))
                        .hasCauseInstanceOf(LockUnavailableException.class)
                        .hasMessageContaining("closed");
            }
        }
    }
}
