/**
 * The queue recipe behind locks and elections. Internal API. Everything is confined to the client's event loop unless
 * documented as thread-safe.
 */
@NullMarked
package io.latchkey.client.internal.lock;

import org.jspecify.annotations.NullMarked;
