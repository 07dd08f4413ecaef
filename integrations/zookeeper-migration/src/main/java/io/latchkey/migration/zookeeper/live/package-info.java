/**
 * Copies the tree of one running cluster to another and replicates its changes, as a client of both.
 *
 * <p>A single thread does all the work, receiving responses and events one at a time from {@link
 * TaskQueue}. {@link TreeReplicator} copies individual znodes, {@link LiveImport.Sweep} compares
 * everything, and {@link LiveImport} guides the operator to the cutover.
 */
@NullMarked
package io.latchkey.migration.zookeeper.live;

import org.jspecify.annotations.NullMarked;
