/** Commands for data files and ZooKeeper data. */
@NullMarked
package io.latchkey.cli.data;

import org.jspecify.annotations.NullMarked;
