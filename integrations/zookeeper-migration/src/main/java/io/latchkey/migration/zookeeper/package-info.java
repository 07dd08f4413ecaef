/**
 * Data of Apache ZooKeeper. {@link ZooKeeperFiles} finds its snapshots and logs, {@link ZooKeeperTree} is the tree as
 * ZooKeeper has it while its log is replayed, {@link TreeConverter} makes a {@code DataTree} of it.
 * {@link OfflineImport} and {@link OfflineExport} put these together. Nothing here needs ZooKeeper's own code. One
 * thread at a time.
 */
@NullMarked
package io.latchkey.migration.zookeeper;

import org.jspecify.annotations.NullMarked;
