/**
 * Leader-only work, all of it confined to the engine's turn.
 *
 * <p>{@link Primary} turns requests into transactions against the <i>speculative</i> tree, which includes all
 * proposals, and passes them to the core for broadcast. On each tick it expires sessions ({@link SessionDeadlines}),
 * and deletes empty containers and expired TTL nodes ({@code ContainerSweep}) and lock queue tombstones ({@link
 * TombstoneDeadlines}).
 *
 * <p>None of this state is replicated. A new leader starts with full timeouts, so nothing expires early.
 *
 * <p>{@code core.LeadershipTransfer} describes leadership transfer.
 */
@NullMarked
package io.latchkey.zab.runtime.leader;

import org.jspecify.annotations.NullMarked;
