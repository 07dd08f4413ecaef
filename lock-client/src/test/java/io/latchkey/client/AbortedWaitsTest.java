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

/** Waits that end while a request is under way, whichever it is: nobody waits on, and nothing stays. */
class AbortedWaitsTest extends ClientTestBase {
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    /** How the wait ends. */
    private enum End {
        CANCELLED,
        TIME_IS_UP,
        SESSION_IS_OVER
    }

    /** The requests that are sent on the way to what is free. */
    List<Integer> requestsFor(WaitTarget goal) {
        return switch (goal) {
            case LOCK -> List.of(FaultProxy.CREATE_CONTAINER, FaultProxy.CREATE, FaultProxy.LIST);
            case SEVERAL -> List.of(FaultProxy.CREATE_CONTAINER, FaultProxy.MULTI, FaultProxy.LIST);
            case PERMITS ->
                List.of(FaultProxy.CREATE, FaultProxy.GET_DATA, FaultProxy.EXISTS, FaultProxy.LIST, FaultProxy.MULTI);
        };
    }

    /** Those that are sent besides by one who finds that others hold it. */
    List<Integer> requestsOfWaiting(WaitTarget goal) {
        return List.of(FaultProxy.GET_DATA);
    }

    @ParameterizedTest
    @EnumSource(End.class)
    @Tag("trap-02")
    void a_wait_for_a_lock_ends_whatever_is_under_way(End end) throws Exception {
        assertNothingStays(WaitTarget.LOCK, end);
    }

    @ParameterizedTest
    @EnumSource(End.class)
    @Tag("trap-38")
    void a_wait_for_several_locks_ends_whatever_is_under_way(End end) throws Exception {
        assertNothingStays(WaitTarget.SEVERAL, end);
    }

    @ParameterizedTest
    @EnumSource(End.class)
    @Tag("trap-07")
    void a_wait_for_permits_ends_whatever_is_under_way(End end) throws Exception {
        assertNothingStays(WaitTarget.PERMITS, end);
    }

    private void assertNothingStays(WaitTarget goal, End end) throws Exception {
        for (int request : requestsFor(goal)) {
            assertNothingStays(goal, request, "free/" + request, end);
        }
        for (int request : requestsOfWaiting(goal)) {
            String name = "held/" + request;
            AutoCloseable holder = get(goal.ask(bench.direct(), name, FOREVER));
            assertNothingStays(goal, request, name, end);
            holder.close();
        }
    }

    private void assertNothingStays(WaitTarget goal, int request, String name, End end) throws Exception {
        int before = goal.entries(bench, name);
        try (LockClient client = bench.behindProxy()) {
            if (before == 0 && request != FaultProxy.CREATE_CONTAINER) {
                get(goal.ask(client, name, FOREVER)).close(); // makes the nodes above
                until("nobody is there", () -> goal.entries(bench, name) == 0);
            }
            bench.proxy.holdNextRequest(request);
            AcquireOptions options = end == End.TIME_IS_UP ? AcquireOptions.within(Duration.ofMillis(200)) : FOREVER;
            CompletableFuture<? extends AutoCloseable> waiting = goal.ask(client, name, options);
            until(
                    "request " + request + " is under way, or came too late",
                    () -> bench.proxy.held() || waiting.isDone());
            switch (end) {
                case CANCELLED -> waiting.cancel(false);
                case TIME_IS_UP -> assertThatThrownBy(() -> get(waiting)).isNotNull();
                case SESSION_IS_OVER ->
                    bench.server.expire(client.core.session().serverSession().id());
            }
            bench.proxy.heal();
            if (end == End.SESSION_IS_OVER && request == FaultProxy.CREATE_CONTAINER) {
                get(waiting).close(); // it had asked for nothing yet that could be lost
            } else {
                assertThatThrownBy(() -> get(waiting)).isNotNull();
            }
            until("nothing of it is left", () -> goal.entries(bench, name) == before);
            get(client.lock("elsewhere").inspectAsync()); // behind all that it may have sent
            until("no watch is left", () -> client.core.session().watchCount() == 0);
            assertThat(client.core.session().subscribedEntryCount()).isZero();
        }
    }

    @Test
    void a_closed_client_says_so() throws Exception {
        LockClient client = bench.direct();
        client.close();
        for (WaitTarget goal : WaitTarget.values()) {
            for (AcquireOptions options : List.of(FOREVER, AcquireOptions.within(Waiting.BOUND))) {
                assertThatThrownBy(() -> get(goal.ask(client, "door", options)))
                        .hasCauseInstanceOf(LockUnavailableException.class)
                        .hasMessageContaining("closed");
            }
        }
    }
}
