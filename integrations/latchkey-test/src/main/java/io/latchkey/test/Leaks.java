package io.latchkey.test;

/** The action for clients that tests opened and left open. */
public enum Leaks {
    /** Lists them in the log and the JUnit report. */
    REPORT,
    /** Fails the test class, or the test if each test has its own server. */
    FAIL,
    /** Ignores them. */
    IGNORE
}
