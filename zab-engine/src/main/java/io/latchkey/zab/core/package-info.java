/**
 * The ZAB protocol as a deterministic state machine: no clock, no thread, no I/O, and no random numbers of its own.
 *
 * <p>{@link Zab} is one server. Its inputs are methods; what it asks for goes into an {@link Outbox}, which the caller
 * empties after each step. One thread at a time. A server is in one of three roles, and each is a class: {@code
 * Looking} elects, {@code Follower} and {@code Leader} do the rest. {@link ProposalSender.SyncPlan} decides whether a
 * follower gets the missing proposals (DIFF), has to drop some (TRUNC) or gets a whole snapshot (SNAP).
 */
@NullMarked
package io.latchkey.zab.core;

import org.jspecify.annotations.NullMarked;
