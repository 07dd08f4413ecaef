/** Commands for data files, and for data of ZooKeeper. */
@NullMarked
package io.latchkey.cli.data;

import org.jspecify.annotations.NullMarked;
