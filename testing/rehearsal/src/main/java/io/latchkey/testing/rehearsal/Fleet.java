package io.latchkey.testing.rehearsal;

import io.latchkey.testing.faults.check.CheckResult;
import io.latchkey.testing.rehearsal.Application.Client;
import io.latchkey.testing.rehearsal.Observation.Kind;
import io.latchkey.testing.rehearsal.application.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** All applications, and waits for what each of them must observe. A wait that times out is a violation. */
final class Fleet {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    /** All applications start at once, which measures the machine rather than their recovery. */
    private static final Duration FIRST_START = Duration.ofMinutes(3);

    final List<Application> applications;

    private final Transcript transcript;
    private final Invariants invariants;
    private final Map<CheckResult, Integer> verified = new HashMap<>();

    Fleet(long seed, Path module, Deployment deployment, Transcript transcript, Invariants invariants) {
        this.transcript = transcript;
        this.invariants = invariants;
        applications = List.of(
                new Application("spring-1", Client.SPRING, Route.of(seed, 0), module, deployment, transcript),
                new Application("spring-2", Client.SPRING, Route.of(seed, 1), module, deployment, transcript),
                new Application("java", Client.JAVA, Route.of(seed, 2), module, deployment, transcript),
                new Application("python", Client.PYTHON, Route.of(seed, 3), module, deployment, transcript),
                new Application("node", Client.NODE, Route.of(seed, 4), module, deployment, transcript),
                new Application("sync", Client.SYNC, Route.of(seed, 5), module, deployment, transcript));
        // A sequence without mishaps has nothing to report.
        invariants.reporting.verified("observations", 0, 0);
    }

    /** Deploys all applications, and waits until each has read its values. */
    void start() throws IOException, InterruptedException {
        long since = transcript.now();
        for (Application application : applications) {
            application.deploy();
        }
        for (Application application : applications) {
            if (!transcript.await(
                    since,
                    FIRST_START,
                    seen -> seen.application().equals(application.name) && seen.kind() == Kind.READ)) {
                throw new IOException(application.name + " did not start within " + FIRST_START.toSeconds() + " s");
            }
        }
    }

    void awaitValues(long since, String values) throws InterruptedException {
        for (Application application : applications) {
            expect(
                    invariants.recovery,
                    application,
                    since,
                    "use " + values + " in a live view",
                    seen -> seen.kind() == Kind.READ
                            && seen.subject().equals(values)
                            && seen.detail().equals("LIVE"));
        }
    }

    /** Waits until every application has acquired the shared lock, has been elected, has published, and holds its dedicated lock. */
    void awaitCalls(long since) throws InterruptedException {
        for (Application application : withLocks()) {
            expect(invariants.recovery, application, since, "publish", seen -> seen.kind() == Kind.WROTE);
            for (String name : List.of(Workload.SHARED_LOCK, Workload.ELECTION, application.dedicatedLock())) {
                expect(
                        invariants.recovery,
                        application,
                        since,
                        "hold " + name,
                        seen -> seen.kind() == Kind.HELD && seen.subject().equals(name));
            }
        }
    }

    /** Waits until every application has read its values, which may be stale. */
    void awaitReads(long since) throws InterruptedException {
        for (Application application : withLocks()) {
            expect(invariants.recovery, application, since, "read its values", seen -> seen.kind() == Kind.READ);
        }
    }

    /** Waits until one of the applications has run the scheduled job. */
    void awaitJob(long since) throws InterruptedException {
        if (!transcript.await(since, TIMEOUT, seen -> seen.kind() == Kind.RAN)) {
            invariants.recovery.violation(since, "the scheduled job did not run within " + TIMEOUT.toSeconds() + " s");
        }
    }

    /** Waits until every application has given up the lock that the cluster can no longer confirm. */
    void awaitLoss(long since) throws InterruptedException {
        for (Application application : withLocks()) {
            expect(
                    invariants.reporting,
                    application,
                    since,
                    "report the loss of its lock",
                    seen -> seen.kind() == Kind.LOST && seen.subject().equals(application.dedicatedLock()));
        }
    }

    /** Waits until every application has logged the cause and has a stale view. */
    void awaitStale(long since, Pattern cause) throws InterruptedException {
        for (Application application : applications) {
            expect(
                    invariants.reporting,
                    application,
                    since,
                    "log '" + cause + "'",
                    seen -> seen.kind() == Kind.LOGGED
                            && cause.matcher(seen.detail()).find());
        }
        long logged = transcript.now();
        for (Application application : withLocks()) {
            expect(
                    invariants.reporting,
                    application,
                    logged,
                    "report a stale view",
                    seen -> seen.kind() == Kind.READ && seen.detail().startsWith("STALE"));
        }
    }

    /** Waits until a call of every application has failed with the cause. */
    void awaitFailure(long since, Pattern cause) throws InterruptedException {
        for (Application application : withLocks()) {
            expect(
                    invariants.reporting,
                    application,
                    since,
                    "fail with '" + cause + "'",
                    seen -> seen.kind() == Kind.FAILED
                            && cause.matcher(seen.detail()).find());
        }
    }

    private List<Application> withLocks() {
        return applications.stream().filter(one -> one.client != Client.SYNC).toList();
    }

    private void expect(
            CheckResult result, Application application, long since, String what, Predicate<Observation> condition)
            throws InterruptedException {
        if (transcript.await(
                since, TIMEOUT, seen -> seen.application().equals(application.name) && condition.test(seen))) {
            result.verified("observations", verified.merge(result, 1, Integer::sum), 0);
        } else {
            result.violation(since, application.name + " did not " + what + " within " + TIMEOUT.toSeconds() + " s");
        }
    }
}
