/** Power loss, kill and full-disk tests on real file systems. They are slow and not part of the default test run. */
@org.jspecify.annotations.NullMarked
package io.latchkey.zab.disk;
