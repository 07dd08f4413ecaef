package io.latchkey.testing.model;

import io.latchkey.server.audit.AuditEventRecorder;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Changes time and free memory, and restarts, backs up and restores the server. */
final class EnvironmentOperations {
    static final List<Operation> ALL = List.of(
            new Operation("wait", 70, (run, random) -> RolloutObserver.advance(run, 500 + random.nextInt(4_000))),
            new Operation("wait long", 6, EnvironmentOperations::waitLong),
            new Operation("fill memory", 3, (run, random) -> run.server.fill()),
            new Operation("free memory", 14, (run, random) -> run.server.free()),
            new Operation("restart", 1, EnvironmentOperations::restart),
            new Operation("back up", 2, EnvironmentOperations::backUp),
            new Operation("restore backup", 1, EnvironmentOperations::restore));

    /** A backup, with the model at that time. */
    record SavedState(byte[] file, List<Namespace> namespaces, Map<Actor, Account> accounts) {}

    private EnvironmentOperations() {}

    /** Waits until read records are flushed, and sometimes until schedules are overdue. */
    private static void waitLong(Run run, Random random) {
        boolean full = run.percentUsed() > 100;
        RolloutObserver.advance(run, random.nextInt(4) == 0 ? 700_000 : AuditEventRecorder.FLUSH_MS);
        if (!full) {
            run.disclosures.verifyFlushed();
        }
    }

    private static void restart(Run run, Random random) {
        run.server.restart();
        afterStart(run);
    }

    private static void afterStart(Run run) {
        run.disclosures.forget();
        // The reports of instances are not stored.
        for (Namespace namespace : run.namespaces) {
            namespace.rollouts.replaceAll((number, rollout) -> rollout.withHarm(false));
        }
        run.verify();
        RolloutObserver.advance(run, 1_000);
    }

    private static void backUp(Run run, Random random) {
        Response response = run.inspect("/api/v1/cluster/backup");
        Invariant.OUTCOMES.checkEquals(200, response.status(), "the status of a backup");
        run.backup = new SavedState(
                response.bytes(), run.namespaces.stream().map(Namespace::copy).toList(), Map.copyOf(run.accounts));
    }

    private static void restore(Run run, Random random) {
        if (run.backup != null) {
            run.server.restore(run.backup.file());
            run.namespaces.clear();
            run.backup.namespaces().forEach(namespace -> run.namespaces.add(namespace.copy()));
            for (Namespace namespace : run.namespaces) {
                namespace.restored = true;
                namespace.rollouts.replaceAll((number, rollout) ->
                        rollout.withProgress(rollout.progress().leaveGate(false)));
                namespace.grays.replaceAll(
                        (number, gray) -> gray.rollout() == 0 ? gray : gray.withAudience(Audience.NAMED));
            }
            run.accounts.putAll(run.backup.accounts());
            afterStart(run);
            LockOperations.checkPausedAfterRestore(run);
        }
    }
}
