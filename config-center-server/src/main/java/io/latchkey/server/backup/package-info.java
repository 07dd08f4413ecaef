/**
 * Backups and offline access to a server's data. {@link Backup} writes and reads the cluster's entire state, and {@link
 * BackupRestore} creates a data directory from it. {@link OfflineServerData} reads journals and snapshots without
 * modifying them. Not thread-safe.
 */
@NullMarked
package io.latchkey.server.backup;

import org.jspecify.annotations.NullMarked;
