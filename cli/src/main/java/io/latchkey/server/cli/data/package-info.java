/** Commands for data files, and for data of ZooKeeper. */
@NullMarked
package io.latchkey.server.cli.data;

import org.jspecify.annotations.NullMarked;
