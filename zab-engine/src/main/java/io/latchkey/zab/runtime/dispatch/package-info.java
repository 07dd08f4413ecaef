/**
 * The engine's inbox, and which thread does the engine's next turn.
 *
 * <p>The engine works in turns. A turn takes everything from the {@link Inbox}, steps the core for each item, and then
 * hands out what the steps asked for. Turns never overlap, and each sees all that the one before it did. So whatever is
 * said to happen on <i>the engine's turn</i> needs no lock, although the thread may differ from turn to turn.
 *
 * <p><b>Why other threads do turns.</b> The engine has a thread, which sleeps while there is nothing to do. To wake it
 * costs more than a usual turn, and the thread that brought the work has to be woken for the answer. So that thread
 * does the turn itself, after what it does at the moment. It is a {@link io.latchkey.zab.runtime.TurnRunner}: an event
 * loop that brings a frame or a request, the log thread that brings a ticket and has nothing to write, or the ticker.
 *
 * <p><b>How a turn changes hands.</b> {@code TurnOwner} says whose turn it is; it changes under the inbox's lock alone.
 * <ol>
 *   <li>The engine's thread finds the inbox empty and sleeps: {@code NOBODY}.
 *   <li>A thread brings work and agrees to do the turn ({@code TurnRunner.defer}): {@code PROMISED}. If it does not
 *       agree, the engine's thread is woken.
 *   <li>The thread has time and takes the work ({@code Inbox.lend}): {@code TURN_RUNNER}. What arrives now waits.
 *   <li>It is done ({@code Inbox.giveBack}): {@code NOBODY} again, and the engine's thread is woken if more has
 *       arrived.
 * </ol>
 *
 * <p><b>What can go wrong, and what happens then.</b>
 * <ul>
 *   <li>The thread is late: the next tick wakes the engine's thread, which does the turn. The late thread then finds
 *       that it has nothing to do.
 *   <li>The work is not of every day, for instance a new link, a snapshot or the end of the server, or it is more than
 *       64 requests or 256 KiB of frames: the engine's thread does it.
 *   <li>The turn takes too long for a thread that has clients to serve: {@link TurnBudget} stops it after 256 changes
 *       to the tree. What is left stays in the {@link TurnInput}, and the engine's thread goes on exactly there:
 *       {@code UNFINISHED}.
 *   <li>The turn fails: the engine's thread gets the error and stops the server.
 * </ul>
 *
 * <p>Any thread may put something into the inbox, and none waits for room: what does not fit is refused.
 */
@NullMarked
package io.latchkey.zab.runtime.dispatch;

import org.jspecify.annotations.NullMarked;
