package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Zab;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * A message type that is received in a particular role and phase.
 *
 * @param message the simple name of its class
 */
record CoverageCell(String message, Role role, Phase phase, Relation relation) implements Comparable<CoverageCell> {
    /** How the message's epoch compares with the receiver's accepted epoch. */
    enum Relation {
        LOWER,
        EQUAL,
        HIGHER
    }

    private static final Comparator<CoverageCell> ORDER = Comparator.comparing(CoverageCell::message)
            .thenComparing(CoverageCell::role)
            .thenComparing(CoverageCell::phase)
            .thenComparing(CoverageCell::relation);

    static CoverageCell of(Message m, long epoch, Zab receiver) {
        int order = Long.compare(epoch, receiver.acceptedEpoch());
        Relation relation = order < 0 ? Relation.LOWER : order > 0 ? Relation.HIGHER : Relation.EQUAL;
        return new CoverageCell(m.getClass().getSimpleName(), receiver.role(), receiver.phase(), relation);
    }

    /** Returns the cells for every message type in every phase of every role. */
    static List<CoverageCell> all() {
        List<CoverageCell> all = new ArrayList<>();
        for (Class<?> message : Message.class.getPermittedSubclasses()) {
            for (Role role : Role.values()) {
                for (Phase phase : Phase.values()) {
                    if ((role == Role.LOOKING) == (phase == Phase.ELECTION)) {
                        Arrays.stream(Relation.values())
                                .forEach(r -> all.add(new CoverageCell(message.getSimpleName(), role, phase, r)));
                    }
                }
            }
        }
        return all;
    }

    @Override
    public int compareTo(CoverageCell other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return message + " of " + (relation == Relation.EQUAL ? "an" : "a") + " "
                + relation.name().toLowerCase(Locale.ROOT) + " epoch at " + role + " " + phase;
    }
}
