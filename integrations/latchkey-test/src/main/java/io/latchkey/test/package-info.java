/**
 * An embedded server for tests. {@link io.latchkey.test.LatchkeyServer} runs in memory and injects network and server
 * faults, and {@link io.latchkey.test.LatchkeyTest} provides it to JUnit tests.
 */
@NullMarked
package io.latchkey.test;

import org.jspecify.annotations.NullMarked;
