/** What files need beyond {@code java.nio}, on each operating system. */
@NullMarked
package io.latchkey.zab.platform;

import org.jspecify.annotations.NullMarked;
