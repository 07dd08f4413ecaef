package io.latchkey.testing.rehearsal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A routine operation, or a mishap with its repair. {@link Operator} performs it. */
enum Operation {
    UPGRADE(Impact.NONE),
    PUBLISH(Impact.NONE),
    ROLL_OUT(Impact.NONE),
    ROLL_BACK(Impact.NONE),
    DELETE_KEY(Impact.NONE),
    DEPLOY(Impact.NONE),
    RESTART_SERVERS(Impact.NONE),
    REPLACE_SERVER(Impact.NONE),
    MOVE_JOURNAL(Impact.NONE),
    RENEW_CERTIFICATES(Impact.NONE),
    BACK_UP(Impact.NONE),
    CLEAR_LOCKS(Impact.NONE),
    ROTATE_TOKEN(Impact.NONE),
    ROTATE_DURING_FAILOVER(Impact.UNANSWERED_PUBLISH, "LatchkeyMemberMissing"),
    EXPIRE_TOKEN(Impact.OUTAGE, "LatchkeyTokenRejected"),
    REMOVE_READ_RULE(Impact.NONE, "LatchkeyConfigurationWithheld"),
    NARROW_READ_RULE(Impact.NONE, "LatchkeyConfigurationWithheld"),
    REMOVE_LOCK_RULE(Impact.OUTAGE, "LatchkeyPermissionDenied"),
    FILL_DISK(Impact.INTERRUPTION, "LatchkeyDiskNearlyFull"),
    KILL_SERVER(Impact.INTERRUPTION, "LatchkeyMemberMissing"),
    RESTORE_ONE_SERVER(Impact.INTERRUPTION, "LatchkeyDataConflict"),
    STOP_MAJORITY(Impact.OUTAGE, "LatchkeyNoLeader"),
    LOSE_TWO_DISKS(Impact.OUTAGE, "LatchkeyQuorumLost"),
    START_EMPTY(Impact.OUTAGE, "LatchkeyMetricsAbsent"),
    DOWNGRADE(Impact.NONE);

    /** What an operation may do to the calls of applications. */
    enum Impact {
        /** No call fails, and no lock is lost. */
        NONE,
        /** As {@link #NONE}, except that a killed server does not answer a publish in flight. */
        UNANSWERED_PUBLISH,
        /** Calls may fail briefly, but no lock is lost. */
        INTERRUPTION,
        /** Calls may fail and locks may be lost until the repair. */
        OUTAGE
    }

    final Impact impact;

    /** The alert that must fire if the mishap lasts, or null for a routine operation. */
    final @Nullable String alert;

    Operation(Impact impact) {
        this(impact, null);
    }

    Operation(Impact impact, @Nullable String alert) {
        this.impact = impact;
        this.alert = alert;
    }

    /**
     * Returns every operation in a random order. The upgrade is first, so that the others test this build, and the
     * downgrade is last, so that the earlier release must open what they stored.
     */
    static List<Operation> plan(Random random) {
        List<Operation> plan = new ArrayList<>(List.of(values()));
        Collections.shuffle(plan.subList(1, plan.size() - 1), random);
        return plan;
    }

    /** Returns whether the operation requires {@link Build#RELEASED}. */
    boolean changesVersion() {
        return this == UPGRADE || this == DOWNGRADE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
