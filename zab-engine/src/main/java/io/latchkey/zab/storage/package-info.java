/**
 * The journal, the snapshots, and their recovery at startup.
 *
 * <p>{@link DiskStorage} opens a data directory, and {@link MemoryStorage} is its in-memory equivalent. One thread at a
 * time uses the journal, while snapshots may be read and written concurrently. {@code JournalRecovery} reads the
 * journal, and {@code JournalRepair} restores lost records. The {@code runtime.recovery} package describes the repair.
 */
@NullMarked
package io.latchkey.zab.storage;

import org.jspecify.annotations.NullMarked;
