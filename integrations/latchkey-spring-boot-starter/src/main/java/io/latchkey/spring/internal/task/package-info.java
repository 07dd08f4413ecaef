/** The locks of ShedLock tasks. Internal API. */
@NullMarked
package io.latchkey.spring.internal.task;

import org.jspecify.annotations.NullMarked;
