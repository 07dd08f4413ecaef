/**
 * What only the leader does, all of it on the engine's turn.
 *
 * <p>{@link Primary} turns requests into transactions against the tree <i>ahead</i>, which has all that is proposed,
 * and gives them to the core to be broadcast. With each tick it ends sessions that were silent for too long
 * ({@link SessionDeadlines}), deletes empty containers and nodes whose time to live is over ({@code ContainerSweep}),
 * and tombstones in queues of locks ({@link LockDelays}).
 *
 * <p>None of this is replicated. A new leader starts with full timeouts, so nothing ends too early.
 *
 * <p>How leadership goes from one server to another without an election is told in {@code core.LeadershipTransfer}.
 */
@NullMarked
package io.latchkey.zab.runtime.leader;

import org.jspecify.annotations.NullMarked;
