/**
 * The client port: ZooKeeper's wire protocol on Vert.x event loops. Each connection is confined to one event loop.
 * Reads are served from that loop's view; writes go to the engine and complete in commit order.
 */
@NullMarked
package io.latchkey.server.zk;

import org.jspecify.annotations.NullMarked;
