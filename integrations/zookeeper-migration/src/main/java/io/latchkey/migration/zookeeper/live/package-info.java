/**
 * Copies the tree of one running ensemble to another and follows its changes, as a client of both.
 *
 * <p>One thread does all of this: {@link EnsembleConnection.TaskQueue} gives it the answers and events, one after the other. {@link
 * TreeReplicator} copies node by node, {@link LiveImport.Sweep} compares everything, {@link LiveImport} leads the operator to
 * the switch.
 */
@NullMarked
package io.latchkey.migration.zookeeper.live;

import org.jspecify.annotations.NullMarked;
