/** Commands for the servers: status, members, leader, backups. */
@NullMarked
package io.latchkey.server.cli.cluster;

import org.jspecify.annotations.NullMarked;
