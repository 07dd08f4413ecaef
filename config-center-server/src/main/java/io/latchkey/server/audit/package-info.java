/**
 * The audit log: recording changes and reads in the tree, and forwarding the records to a file or a syslog collector.
 */
@NullMarked
package io.latchkey.server.audit;

import org.jspecify.annotations.NullMarked;
