/** JMH microbenchmarks. Run them with {@code bin/latchkey-bench jmh}. */
@NullMarked
package io.latchkey.bench.micro;

import org.jspecify.annotations.NullMarked;
