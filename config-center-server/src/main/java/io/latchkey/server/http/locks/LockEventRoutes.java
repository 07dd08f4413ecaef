package io.latchkey.server.http.locks;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.api.locks.LocksEvent;
import io.latchkey.server.http.config.EventFrames;
import io.latchkey.server.http.config.EventRoutes;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.JsonEncoder;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.http.support.ResponseQueue;
import io.latchkey.server.lock.DeadlockSnapshot;
import io.latchkey.server.security.authz.AccessDecision;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Server-sent events for locks. Sends the current deadlocks at the start and whenever they change, and only a
 * notification for other changes. A slow client receives only the latest state. Confined to the event loop.
 */
public final class LockEventRoutes {
    /** Matches the check interval of {@link io.latchkey.server.lock.LockMonitor}. */
    private static final long POLL_INTERVAL_MS = 250;

    private final HttpLoopContext loop;
    private final EventRoutes streams;
    /** What each client was last sent, and how many polls ago. */
    private final Map<ResponseQueue, StreamState> streamStates = new HashMap<>();

    private @Nullable Long timer;

    private record StreamState(AuthenticatedCaller caller, DeadlockSnapshot state, long changes, int looks) {}

    /** @param streams opens the streams */
    public LockEventRoutes(HttpLoopContext loop, EventRoutes streams) {
        this.loop = loop;
        this.streams = streams;
    }

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(GET, "/api/v1/locks/events", RequiredPermission.locks(Action.READ), this::events));
    }

    private void events(ApiRequest request) {
        ResponseQueue response = streams.open(request);
        DeadlockSnapshot state = loop.locks().deadlocks();
        long changes = loop.locks().changes();
        response.write(frame(request.caller(), state));
        response.write(frame(changes));
        streamStates.put(response, new StreamState(request.caller(), state, changes, 0));
        RequestLimiter.onComplete(
                request.context(),
                () -> request.context().vertx().runOnContext(later -> streamStates.remove(response)));
        if (timer == null) {
            timer = request.context().vertx().setPeriodic(POLL_INTERVAL_MS, ignored -> poll());
        }
    }

    private void poll() {
        DeadlockSnapshot state = loop.locks().deadlocks();
        long changes = loop.locks().changes();
        closeUnauthorized();
        int looksPerBeat = (int) Math.max(1, loop.config().limits().heartbeatMs() / POLL_INTERVAL_MS);
        streamStates.replaceAll((response, last) -> {
            if (response.isFull()) {
                return last;
            }
            boolean same = state.equals(last.state()) && changes == last.changes();
            if (same && last.looks() + 1 < looksPerBeat) {
                return new StreamState(last.caller(), state, changes, last.looks() + 1);
            }
            if (same) {
                response.write(EventFrames.keepAlive());
            }
            if (!state.equals(last.state())) {
                response.write(frame(last.caller(), state));
            }
            if (changes != last.changes()) {
                response.write(frame(changes));
            }
            return new StreamState(last.caller(), state, changes, 0);
        });
    }

    private void closeUnauthorized() {
        AccessPolicy policy = loop.policy(loop.view().tree());
        for (Map.Entry<ResponseQueue, StreamState> one : List.copyOf(streamStates.entrySet())) {
            AccessDecision decision = policy.decide(one.getValue().caller().identity(), Action.READ, Resource.lock(""));
            if (!decision.allowed()) {
                one.getKey().endNow(EventFrames.accessDenied(ProblemException.notAllowed(decision.reason())));
                streamStates.remove(one.getKey());
            }
        }
    }

    private static Buffer frame(long changes) {
        return frame("locks", new LocksEvent(changes));
    }

    private Buffer frame(AuthenticatedCaller caller, DeadlockSnapshot state) {
        AuthenticatedCaller now = caller.with(loop.policy(loop.view().tree()));
        return frame("deadlocks", LockViewRoutes.deadlocks(state.visibleTo(now::canRead)));
    }

    private static Buffer frame(String type, Record data) {
        return Buffer.buffer("event: " + type + "\ndata: ")
                .appendBuffer(JsonEncoder.encode(data))
                .appendString("\n\n");
    }
}
