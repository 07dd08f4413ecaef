/**
 * End-to-end tests with real processes and sockets: the shipped jar, ZooKeeper clients, the CLI, the samples and a
 * browser.
 */
package io.latchkey.testing.e2e;
