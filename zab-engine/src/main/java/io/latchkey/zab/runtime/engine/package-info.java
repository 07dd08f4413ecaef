/**
 * Assembles the engine. {@link ReplicatedServer} starts and stops its threads, and {@code EngineLoop} runs the turns.
 *
 * <p>In each turn, {@code EngineLoop.process} dispatches the inbox to the core, the leader components or {@code
 * SubmissionRouter}. {@code EngineLoop.settle} then drains the core's outbox in this order: records to the journal,
 * frames to the peers, and the new tree and committed transactions to the subscribers ({@code Publisher}).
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
