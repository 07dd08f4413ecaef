/**
 * The engine's API for the embedding server: {@link ZabServer}, its configuration, its published values, and the
 * network and time interfaces. This package has only immutable values and interfaces, and no threads. Each interface
 * documents its callers.
 *
 * <p>The subpackages contain the implementation. Each may depend only on those listed before it:
 * <ul>
 *   <li>{@code turns}: the engine's inbox and the scheduling of turns
 *   <li>{@code log}: journal writes
 *   <li>{@code snapshots}: periodic snapshots and cleanup of old data
 *   <li>{@code peers}: peer messages and snapshot transfer
 *   <li>{@code recovery}: startup recovery and journal repair
 *   <li>{@code leader}: leader-only work
 *   <li>{@code engine}: assembly of the engine
 * </ul>
 */
@NullMarked
package io.latchkey.zab.runtime;

import org.jspecify.annotations.NullMarked;
