/**
 * Data of a server that has stopped, and backups. {@link Backup} writes and reads everything that the ensemble holds,
 * {@link BackupRestore} makes a data directory of it. {@link OfflineServerData} reads journals and snapshots without changing
 * anything. One thread at a time.
 */
@NullMarked
package io.latchkey.server.backup;

import org.jspecify.annotations.NullMarked;
