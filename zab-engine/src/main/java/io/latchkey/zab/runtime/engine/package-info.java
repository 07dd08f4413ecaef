/**
 * Assembles the engine. {@link ReplicatedServer} starts and stops its threads, and {@code EngineLoop} runs the turns.
 *
 * <p>In each turn, {@code EngineLoop.process} dispatches the inbox to the core and to {@link Replica}, which
 * holds all logic that needs no thread or disk. {@code EngineLoop.dispatchEffects} then drains the core's outbox: frames
 * to the peers, records to the journal, and the new tree and committed transactions to the subscribers.
 *
 * <p>A client request is a <i>submission</i> from when the engine accepts it until it completes. {@code
 * SubmissionRouter} routes it to the leader, and {@code PendingSubmissions} tracks its requester. If the leader is
 * lost, both retain it for the next leader for as long as {@code ElectionGrace} allows.
 *
 * <p>Everything here is confined to the engine's turn unless documented as thread-safe.
 */
@NullMarked
package io.latchkey.zab.runtime.engine;

import org.jspecify.annotations.NullMarked;
