/**
 * Simulates a whole cluster with its clients, network and disks on one thread. Each seed gives one reproducible run.
 */
@NullMarked
package io.latchkey.zab.sim;

import org.jspecify.annotations.NullMarked;
