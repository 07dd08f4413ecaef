/**
 * Writes the committed tree to disk from time to time, so that the journal needs to keep only what came later.
 *
 * <p>{@link SnapshotManager} decides on the engine's turn when one is due. The snapshot thread writes it
 * ({@link SnapshotWriter}) while the engine goes on, for a tree never changes. Once the snapshot is durable, the log
 * thread deletes segments of the journal and older snapshots that nobody needs.
 */
@NullMarked
package io.latchkey.zab.runtime.snapshots;

import org.jspecify.annotations.NullMarked;
