/**
 * The ZAB protocol as a deterministic state machine, without clocks, threads, I/O or randomness.
 *
 * <p>{@link Zab} represents one server and is not thread-safe. Its inputs are method calls, and its effects go to an
 * {@link Outbox} that the caller drains after each step. Each role is a class: {@code Looking} runs the election, and
 * {@code Follower} and {@code Leader} run the other phases. {@link SyncPlan} decides whether a follower
 * receives missing proposals (DIFF), truncates its history (TRUNC) or receives a snapshot (SNAP).
 */
@NullMarked
package io.latchkey.zab.core;

import org.jspecify.annotations.NullMarked;
