package io.latchkey.spring.internal.refresh;

import io.latchkey.spring.internal.beans.ReconciliationRound;
import io.latchkey.spring.internal.beans.Rejection;
import io.latchkey.spring.internal.environment.PendingChange;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The failed attempts that had side effects, such as a setter or a listener that threw. An attempt is repeated only
 * after something has changed that could make it succeed. Confined to the refresher thread.
 */
final class KnownFailures {

    private record Failure(Rejection rejection, PropertySnapshot snapshot, Set<PendingChange> culprits) {}

    private final List<Failure> failures = new ArrayList<>();

    /** Starts a reconciliation, and forgets the failures whose changes have been replaced or applied. */
    void start(Set<PendingChange> pending) {
        failures.removeIf(failure -> !pending.containsAll(failure.culprits));
    }

    void add(Rejection rejection, PropertySnapshot snapshot, Set<PendingChange> culprits) {
        failures.removeIf(failure -> !Collections.disjoint(failure.culprits, culprits));
        failures.add(new Failure(rejection, snapshot, Set.copyOf(culprits)));
    }

    /** Rejects a round for each failure that it would repeat. */
    void check(ReconciliationRound round) {
        for (Failure failure : failures) {
            PropertyChanges changes = round.since(failure.snapshot);
            if (failure.rejection.inputs().apply(changes).isEmpty()
                    && failure.rejection.related().apply(changes).isEmpty()) {
                round.reject(failure.rejection);
            }
        }
    }
}
