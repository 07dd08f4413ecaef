/**
 * Puts the engine together. {@link ReplicatedServer} starts and stops its threads; {@code EngineLoop} is one turn after
 * the other.
 *
 * <p>A turn goes like this: {@code EngineLoop.process} gives everything from the inbox to the core, to the leader's
 * part or to {@code SubmissionRouter}. {@code EngineLoop.settle} then empties the core's outbox, so that the effects
 * happen in this order: the journal gets its records, the peers get their frames, and the subscribers get the new tree
 * with all that was committed ({@code Publisher}).
 *
 * <p>A client's request is a <i>submission</i> from the moment when the engine takes it until it is answered.
 * {@code SubmissionRouter} brings it to the leader, {@code PendingSubmissions} knows who waits for it. When the leader is
 * lost, both keep it for the next one, for as long as {@code ElectionGrace} allows.
 *
 * <p>Everything here happens on the engine's turn, except where a method says that any thread may call it.
 */
@NullMarked
package io.latchkey.zab.runtime.engine;

import org.jspecify.annotations.NullMarked;
