/** The HTTP protocol of the Spring Cloud Config server. */
@NullMarked
package io.latchkey.compat.springcloud;

import org.jspecify.annotations.NullMarked;
