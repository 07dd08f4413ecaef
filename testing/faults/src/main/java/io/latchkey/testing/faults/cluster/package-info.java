/** Server processes, their disks, and the proxies between them. */
@NullMarked
package io.latchkey.testing.faults.cluster;

import org.jspecify.annotations.NullMarked;
