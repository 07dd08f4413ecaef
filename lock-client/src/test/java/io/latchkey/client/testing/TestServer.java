package io.latchkey.client.testing;

import java.util.List;

/** An in-process server with which the client must be compatible. */
public interface TestServer extends AutoCloseable {
    /** Restarts on the same port with the same data. */
    void start();

    int port();

    default String address() {
        return "127.0.0.1:" + port();
    }

    /** Returns the children of a znode, or an empty list if it does not exist. */
    List<String> children(String path);

    /** Expires a session as if it had timed out. */
    void expire(long sessionId);

    /** Deletes a znode, as an administrator would. */
    void remove(String path) throws Exception;

    /** Stops serving and closes all connections. */
    void stop();

    @Override
    void close();
}
