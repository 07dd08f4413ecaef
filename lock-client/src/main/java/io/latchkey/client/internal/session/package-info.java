/**
 * The connection to a cluster over the ZooKeeper client protocol, with one event loop and one server session at a time.
 * Everything is confined to the event loop unless documented otherwise.
 */
@NullMarked
package io.latchkey.client.internal.session;

import org.jspecify.annotations.NullMarked;
