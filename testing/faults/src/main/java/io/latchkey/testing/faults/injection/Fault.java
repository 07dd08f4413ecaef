package io.latchkey.testing.faults.injection;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A fault, named after its mechanism and its targets. */
public enum Fault {
    KILL_LEADER(FaultKind.KILL),
    KILL_MINORITY(FaultKind.KILL),
    KILL_MAJORITY(FaultKind.KILL),
    KILL_ALL(FaultKind.KILL),
    PAUSE_LEADER(FaultKind.PAUSE),
    PAUSE_MINORITY(FaultKind.PAUSE),
    ISOLATE_LEADER(FaultKind.PARTITION),
    ISOLATE_MINORITY(FaultKind.PARTITION),
    /** Splits the cluster into two halves that can both reach one remaining server. */
    BRIDGE(FaultKind.PARTITION),
    /** Repeatedly stalls and resets a minority's connections, too briefly for an election or a session expiry. */
    FLAP_MINORITY(FaultKind.PARTITION),
    POWER_LEADER(FaultKind.POWER),
    POWER_ALL(FaultKind.POWER);

    private final FaultKind kind;

    Fault(FaultKind kind) {
        this.kind = kind;
    }

    public FaultKind kind() {
        return kind;
    }

    /** Returns the faults that have this name or are of this kind. The list is empty for an unknown name. */
    public static List<Fault> named(String name) {
        return Stream.of(values())
                .filter(fault ->
                        fault.toString().equals(name) || fault.kind.toString().equals(name))
                .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
