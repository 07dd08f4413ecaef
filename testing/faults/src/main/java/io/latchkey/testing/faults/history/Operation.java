package io.latchkey.testing.faults.history;

/** A request on a register, which is a znode that holds a number. */
public sealed interface Operation extends Entry permits Read, Write {
    /** Returns the name of the client's session, which changes when the session expires. */
    String session();

    int register();

    /** Returns a time before the request was sent. */
    long start();

    /** Returns a time after the response or the error was received. */
    long end();

    Outcome outcome();

    /** Returns the ZooKeeper error code, or an empty string on success. */
    String error();
}
