/**
 * Import and export of Apache ZooKeeper's data. {@link ZooKeeperFiles} finds its snapshots and logs, {@link
 * ZooKeeperTree} replays them as ZooKeeper does, and {@link TreeConverter} converts the result to a {@code DataTree}.
 * {@link OfflineImport} and {@link OfflineExport} are the entry points. Nothing here depends on ZooKeeper's code. Not
 * thread-safe.
 */
@NullMarked
package io.latchkey.migration.zookeeper;

import org.jspecify.annotations.NullMarked;
