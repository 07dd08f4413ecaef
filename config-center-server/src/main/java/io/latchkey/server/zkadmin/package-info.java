/** ZooKeeper's operator interfaces: the four-letter words and the AdminServer commands. */
@NullMarked
package io.latchkey.server.zkadmin;

import org.jspecify.annotations.NullMarked;
