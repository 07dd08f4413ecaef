/** Commands for the servers: status, members, leader, backups. */
@NullMarked
package io.latchkey.cli.cluster;

import org.jspecify.annotations.NullMarked;
