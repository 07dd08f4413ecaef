/**
 * Building blocks of the coordination recipes: cancellable waits, and the creation and removal of znodes with retries.
 */
@NullMarked
package io.latchkey.client.internal.recipe;

import org.jspecify.annotations.NullMarked;
