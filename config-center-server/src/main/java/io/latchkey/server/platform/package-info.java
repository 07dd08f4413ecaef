/** Tuning for the JVM and the kernel. The server behaves the same without it. */
@NullMarked
package io.latchkey.server.platform;

import org.jspecify.annotations.NullMarked;
