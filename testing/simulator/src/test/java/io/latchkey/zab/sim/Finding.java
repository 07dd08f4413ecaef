package io.latchkey.zab.sim;

import io.latchkey.zab.core.InvariantViolationError;
import io.latchkey.zab.runtime.StateDivergenceException;
import io.latchkey.zab.tree.InconsistentStateException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a run.
 *
 * @param by the checker's name, the message of a core or tree invariant, or the error's class
 * @param what the full message
 * @param atMs the virtual time
 */
record Finding(Kind kind, String by, String what, long atMs) {
    /** What detected the failure. */
    enum Kind {
        CHECKER,
        INVARIANT,
        ERROR
    }

    /** Runs a plan to its end or to its first failure. Returns null if there is none. */
    static @Nullable Finding of(Plan plan, Supplier<Mutation> mutation) {
        Simulation simulation = new Simulation(plan, mutation.get(), false);
        try {
            simulation.run();
            return null;
        } catch (RuntimeException | Error e) {
            return of(e, simulation.clock().nowMs());
        }
    }

    static Finding of(Throwable e, long atMs) {
        String what = String.valueOf(e.getMessage());
        if (e instanceof SimFailure failure) {
            return new Finding(Kind.CHECKER, failure.checker(), what, atMs);
        } else if (e instanceof StateDivergenceException && e.getCause() != null) {
            return of(e.getCause(), atMs);
        } else if (e instanceof InvariantViolationError || e instanceof InconsistentStateException) {
            return new Finding(Kind.INVARIANT, what, what, atMs);
        }
        return new Finding(Kind.ERROR, e.getClass().getSimpleName(), what, atMs);
    }

    boolean isSameAs(@Nullable Finding other) {
        return other != null && kind == other.kind && by.equals(other.by);
    }
}
