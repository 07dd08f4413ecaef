package io.latchkey.zab.sim;

import io.latchkey.server.api.locks.AcquireRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applications that wait for one lock through the production logic of the HTTP API, with managed and plain leases. Each
 * request goes to a random server, and can be lost, late or duplicated. Servers miss some disconnects, and some
 * applications crash. Checks that a live waiter keeps its entry, and that a crashed one loses its lease in time.
 */
final class HttpWaiters implements Workload {
    private static final String CHECKER = "HttpWaiters";
    private static final String QUEUE = SimLocker.ROOT + "/http-waiters";
    private static final int APPLICATIONS = 4;
    private static final int HOP_MAX_MS = 8;
    private static final int LATE_MAX_MS = 6_000;
    private static final int WAIT_MAX_MS = 12_000;

    /** The time in which a cluster without faults handles a request, even on the slowest network. */
    private static final int SETTLED_MS = 2_000;

    private final Simulation sim;
    private final SimClock clock;
    private final SimRandom random;
    private final Verdict verdict;
    private boolean working = true;
    private int inProgress;

    HttpWaiters(Simulation sim) {
        this.sim = sim;
        clock = sim.clock();
        random = SimRandom.of(sim.setup().seed(), SimRandom.Of.WORKLOADS, 7);
        verdict = new Verdict(clock);
    }

    @Override
    public void start() {
        for (int i = 0; i < APPLICATIONS; i++) {
            beginLater();
        }
    }

    @Override
    public void heal(List<SimNode> reachable) {
        // Each request chooses its server again.
    }

    @Override
    public void finish() {
        working = false;
    }

    @Override
    public boolean isIdle() {
        return inProgress == 0;
    }

    @Override
    public String checker() {
        return CHECKER;
    }

    @Override
    public String toString() {
        return inProgress + " HTTP clients are still waiting in " + sim.locks().queues();
    }

    private void beginLater() {
        clock.after(random.between(1, 1_000), () -> {
            if (working && sim.mayRequest()) {
                sim.countOperation();
                inProgress++;
                new Attempt().open();
            }
        });
    }

    /** One acquisition, with a dedicated lease. */
    private final class Attempt {
        private final long session = random.next() | 1;
        private final LeaseCredentials lease = new LeaseCredentials(session, new byte[16]);
        private final int ttlMs = random.between(2_000, 5_000);
        private final boolean managed = random.oneIn(2);
        private final int minHoldMs = random.oneIn(4) ? random.between(1, 1_000) : 0;
        private final List<Call> calls = new ArrayList<>();
        private @Nullable Call current;
        private @Nullable SimHold hold;
        private long deadlineMs;
        private long blockedMs;
        private boolean ended;

        void open() {
            long sentMs = clock.nowMs();
            sim.locks().checkDeletionsOf(session, this::checkDeletion);
            send(
                    view -> view.submit(Submission.ofServer(new Request.OpenSession(session, lease.password(), ttlMs))),
                    opened -> {
                        if (opened.result() instanceof Result.Attached && !ended) {
                            extend(sentMs);
                            request();
                        }
                    });
            clock.after(ttlMs / 3, this::heartbeat);
            if (random.oneIn(3)) {
                clock.after(random.between(1, 8_000), this::crash);
            }
        }

        private <T> void send(Function<LocalTreeView, Future<T>> request, Consumer<T> onResponse) {
            SimNode server = random.of(sim.nodes());
            if (server.isUp()) {
                server.clientPort()
                        .onHttpLoop(
                                view -> request.apply(view).onSuccess(result -> hop(() -> onResponse.accept(result))));
            }
        }

        private void hop(Runnable arrival) {
            clock.after(random.between(1, HOP_MAX_MS), arrival);
        }

        private boolean isValid() {
            return !ended && clock.nowMs() < deadlineMs;
        }

        private void extend(long sentMs) {
            sim.leases().onAcknowledged(session, sentMs, ttlMs);
            deadlineMs = Math.max(deadlineMs, sentMs + DriftingTicks.shortestMs(ttlMs));
        }

        private void heartbeat() {
            if (!isValid() || !working) {
                deleteLease();
                return;
            }
            long sentMs = clock.nowMs();
            send(view -> view.renew(session), renewed -> {
                if (renewed && isValid()) {
                    extend(sentMs);
                }
            });
            checkWakeUp();
            clock.after(ttlMs / 5, this::heartbeat);
        }

        private void request() {
            if (!isValid()) {
                return;
            }
            Call call = new Call(random.oneIn(6) ? random.below(2) * random.below(2_000) : WAIT_MAX_MS);
            current = call;
            if (!random.oneIn(5)) {
                call.arriveAfter(random.oneIn(5) ? LATE_MAX_MS : HOP_MAX_MS);
            }
            if (random.oneIn(3)) {
                Call duplicate = new Call(call.waitMs);
                duplicate.disconnect();
                duplicate.arriveAfter(LATE_MAX_MS);
            }
            clock.after(random.oneIn(2) ? random.between(1, 10_000) : 10_000, () -> {
                if (current == call) {
                    leave(call);
                    request();
                }
            });
        }

        private void leave(Call call) {
            current = null;
            if (!random.oneIn(3)) {
                call.disconnect();
            }
        }

        private void onResponse(Call call, AsyncResult<ApiResponse> response) {
            if (current != call || !isValid() || random.oneIn(8)) {
                return;
            }
            current = null;
            if (response.succeeded()) {
                onGranted(response.result().body().toJsonObject());
            } else if (((ProblemException) response.cause()).status() == 410) {
                throw new SimFailure(CHECKER, "a valid lease was reported as gone");
            } else {
                clock.after(random.between(1, 300), this::request);
            }
        }

        private void onGranted(JsonObject grant) {
            String entry = QUEUE + "/" + grant.getString("entry");
            boolean exists = sim.locks().queues().get(entry) != null;
            verdict.that(
                    exists || sim.locks().isForceReleased(entry), CHECKER, () -> entry + " is granted, but deleted");
            hold = SimHold.of(entry, Long.parseLong(grant.getString("token")), session, this::isValid);
            sim.locks().onGranted(hold);
            if (minHoldMs > 0 && !sim.locks().isForceReleased(entry)) {
                sim.locks().minHolds().onGranted(entry, minHoldMs);
            }
            clock.after(random.between(1, random.oneIn(2) ? 8_000 : 300), this::deleteLease);
        }

        private boolean end() {
            if (ended) {
                return false;
            }
            ended = true;
            if (current != null) {
                leave(current);
            }
            if (hold != null) {
                sim.locks().onEnded(hold);
            }
            inProgress--;
            beginLater();
            return true;
        }

        private void deleteLease() {
            if (end()) {
                send(view -> view.submit(Submission.ofServer(new Request.CloseSession(session))), closed -> {});
            }
        }

        private void crash() {
            if (end()) {
                checkExpiry(clock.nowMs(), sim.leases().epoch());
            }
        }

        /** A plain lease is also renewed while a server considers one of its requests to be waiting. */
        private void checkExpiry(long crashMs, long epoch) {
            if (!sim.isFaultFree() || sim.leases().epoch() != epoch) {
                return;
            }
            long renewedMs = calls.stream()
                    .mapToLong(call -> managed ? call.arrivedMs : Math.min(call.endedMs, clock.nowMs()))
                    .reduce(crashMs, Math::max);
            if (clock.nowMs() < renewedMs + ttlMs * 11L / 10 + SETTLED_MS) { // The leader's ticks drift.
                clock.after(100, () -> checkExpiry(crashMs, epoch));
            } else {
                verdict.that(
                        sim.leases().isExpiryProposed(session)
                                || sim.nodes().get(0).tree().session(session) == null,
                        CHECKER,
                        () -> "a lease of " + ttlMs + " ms has not expired, although its client is silent since "
                                + renewedMs + " ms");
            }
        }

        private boolean waitsOnHealthyServer() {
            return sim.isFaultFree()
                    && current != null
                    && calls.contains(current)
                    && current.endedMs > clock.nowMs()
                    && current.arrivedMs + SETTLED_MS < clock.nowMs();
        }

        private void checkWakeUp() {
            LockQueues queues = sim.locks().queues();
            if (!waitsOnHealthyServer() || queues.of(session).stream().noneMatch(queues::isFirst)) {
                blockedMs = clock.nowMs();
            }
            verdict.that(
                    clock.nowMs() < blockedMs + 2 * SETTLED_MS,
                    WakeUps.CHECKER,
                    "an HTTP request still waits for a granted entry");
        }

        /** A server may delete only a plain entry: when a wait times out, or no request waits on a healthy server. */
        private void checkDeletion() {
            verdict.that(!managed, CHECKER, "a server deleted the entry of a managed lease");
            verdict.that(
                    !waitsOnHealthyServer() || calls.stream().anyMatch(Call::isTimingOut),
                    CHECKER,
                    "a server deleted an entry for which a request was waiting");
        }

        /** One acquire request. */
        private final class Call {
            private final int waitMs;
            private final Promise<Void> left = Promise.promise();
            private long arrivedMs;
            private long endedMs = Long.MAX_VALUE;

            Call(int waitMs) {
                this.waitMs = waitMs;
            }

            boolean isTimingOut() {
                return arrivedMs + waitMs <= Math.min(endedMs, clock.nowMs()) && endedMs > clock.nowMs() - SETTLED_MS;
            }

            void disconnect() {
                left.complete();
            }

            void arriveAfter(int delayMaxMs) {
                SimNode server = random.of(sim.nodes());
                clock.after(random.between(1, delayMaxMs), () -> {
                    if (server.isUp()) {
                        SimClientPort port = server.clientPort();
                        port.onHttpLoop(view -> handle(port));
                    }
                });
            }

            private void handle(SimClientPort port) {
                arrivedMs = clock.nowMs();
                calls.add(this);
                Promise<Void> closed = Promise.promise();
                left.future()
                        .onSuccess(ignored -> clock.after(
                                random.between(0, 200),
                                () -> port.onHttpLoop(view -> {
                                    endedMs = Math.min(endedMs, clock.nowMs());
                                    closed.complete();
                                })));
                AcquireRequest body =
                        new AcquireRequest(lease.encode(), Long.toHexString(session), waitMs, false, "", minHoldMs);
                port.lockRoutes()
                        .acquire(QUEUE, lease, body, managed, closed.future())
                        .onComplete(response -> {
                            endedMs = Math.min(endedMs, clock.nowMs());
                            hop(() -> onResponse(this, response));
                        });
            }
        }
    }
}
