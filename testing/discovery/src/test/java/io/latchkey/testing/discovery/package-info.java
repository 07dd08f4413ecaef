/** Runs unmodified Dubbo and Spring Cloud Zookeeper applications against a cluster whose servers are killed. */
@org.jspecify.annotations.NullMarked
package io.latchkey.testing.discovery;
