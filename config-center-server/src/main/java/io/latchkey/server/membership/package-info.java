/**
 * Cluster membership: member addresses, reconfiguration, and the values that members report to each other, from which
 * the cluster derives its feature level and memory capacity.
 */
@NullMarked
package io.latchkey.server.membership;

import org.jspecify.annotations.NullMarked;
