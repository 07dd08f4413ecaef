package io.latchkey.testing.model;

import java.util.Objects;
import java.util.function.Supplier;

/** What must hold after every operation. */
enum Invariant {
    /** Outcomes and delivered values match the model, and a rejection changes no value. */
    OUTCOMES,
    /** Every change traces to an actor who could write its keys when requesting it. */
    AUTHORIZED,
    /** A newly delivered value passes the current enforced schema, unless it is restored or forced. */
    VALIDATED,
    /** Under review, every newly delivered value was overridden, or is part of a whole request exactly as another person saw and approved it. */
    REVIEWED,
    /** Where rollouts are required, a value reaches instances only by a careful enough rollout, a rollback or an override. */
    STAGED,
    /** A rollout passes a gate only after a user has resumed it at that gate. */
    GATED,
    /** The scheduled changes of a key start in the order of their times. */
    ORDERED,
    /** Only the latest failed rollout and cancelled schedules retain their values, until they are discarded. */
    RETAINED,
    /** Each release and its webhook event carry the original author, approvers, override and kind. */
    ATTRIBUTED,
    /** Each changed key has an audit record that names the same. */
    AUDITED,
    /** Operations that withdraw a value succeed at either memory limit. */
    WITHDRAWABLE,
    /** No response contains an unreadable value, or an unreadable key name that the caller did not supply. */
    CONFIDENTIAL,
    /** In an audited namespace, every returned value has a read record after the next flush. */
    READS_AUDITED,
    /** Only subscribers that may read a key, and were sent it, affect its rollout. */
    REPORTS_TRUSTED,
    /** A revoked credential or an expired previous secret cannot read, write, keep a stream or renew a lease. */
    REVOKED,
    /** A Java view that may no longer read one of its keys keeps all its values, and reports the denial. */
    LAST_VALUES_KEPT,
    /** Restoring or deleting a namespace, or undoing its deletion, atomically ends its rollouts and schedules. */
    ENDS_WITH_NAMESPACE,
    /** After a backup is restored, rollouts and schedules are paused until a user resumes them. */
    PAUSED_AFTER_BACKUP,
    /** A response lists exactly the readable rollouts and schedules that its write has ended. */
    ENDINGS_REPORTED,
    /** Every automatic rollback raises a warning for an hour. */
    WARNED;

    /** @throws Violation unless the condition holds */
    void check(boolean holds, Supplier<String> problem) {
        if (!holds) {
            throw new Violation(this, problem.get());
        }
    }

    /** @throws Violation unless the values are equal */
    void checkEquals(Object expected, Object actual, String what) {
        check(Objects.equals(expected, actual), () -> what + " must be " + expected + ", but is " + actual);
    }
}
