/** Cluster commands: status, members, leader and backups. */
@NullMarked
package io.latchkey.cli.cluster;

import org.jspecify.annotations.NullMarked;
