/** The auto-configurations, which assemble the public beans from their implementations. */
@NullMarked
package io.latchkey.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
