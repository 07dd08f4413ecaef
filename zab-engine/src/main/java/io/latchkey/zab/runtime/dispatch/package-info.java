/**
 * The engine's inbox and the scheduling of turns.
 *
 * <p>The engine works in turns. A turn drains the {@link Inbox}, steps the core for each item, and dispatches the
 * effects. Turns never overlap, and each happens-before the next. State confined to <i>the engine's turn</i> therefore
 * needs no lock, although the thread may differ between turns.
 *
 * <p><b>Why other threads run turns.</b> The engine thread sleeps while idle. Waking it costs more than a typical turn,
 * and the submitting thread must then be woken for the response. That thread therefore runs the turn itself, after its
 * current task. It is a {@link io.latchkey.zab.runtime.TurnRunner}: an event loop with a frame or request, the
 * otherwise idle log thread with a ticket, or the ticker.
 *
 * <p><b>Ownership.</b> {@code TurnOwner} records who runs the next turn, and changes only under the inbox's lock.
 * <ol>
 *   <li>The engine thread finds the inbox empty and sleeps: {@code NOBODY}.
 *   <li>A thread adds work and agrees to run the turn ({@code TurnRunner.defer}): {@code PROMISED}. If it declines, the
 *       engine thread is woken.
 *   <li>The thread takes the work ({@code Inbox.lend}): {@code TURN_RUNNER}. New input waits.
 *   <li>It finishes ({@code Inbox.giveBack}): {@code NOBODY} again, and the engine thread is woken if more input has
 *       arrived.
 * </ol>
 *
 * <p><b>Fallbacks.</b>
 * <ul>
 *   <li>If the thread is late, the next tick wakes the engine thread, which runs the turn. The late thread then finds
 *       no work.
 *   <li>The engine thread handles unusual work, such as a new link, a snapshot or shutdown, and batches of more than 64
 *       requests or 256 KiB of frames.
 *   <li>{@link TurnBudget} stops a borrowed turn after 256 tree changes. The remainder stays in the {@link TurnInput},
 *       and the engine thread resumes there: {@code UNFINISHED}.
 *   <li>If the turn fails, the engine thread receives the error and stops the server.
 * </ul>
 *
 * <p>Any thread may add to the inbox. It never blocks, and rejects what does not fit.
 */
@NullMarked
package io.latchkey.zab.runtime.dispatch;

import org.jspecify.annotations.NullMarked;
