/**
 * Periodically writes the committed tree to disk, so that the journal needs to retain only later transactions.
 *
 * <p>{@link SnapshotManager} decides in the engine's turn when a snapshot is due. Trees are immutable, so the snapshot
 * thread ({@link SnapshotWriter}) writes it while the engine continues. Once it is durable, the log thread deletes
 * obsolete journal segments and snapshots.
 */
@NullMarked
package io.latchkey.zab.runtime.snapshots;

import org.jspecify.annotations.NullMarked;
