package io.latchkey.client.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * One thread, and connections whose callbacks all run on it. This interface and a clock are the client's only access to
 * the environment, so it can also run in simulated time.
 */
public interface Network {

    /** Queues a task for the network thread, or returns false if the network has stopped. Thread-safe. */
    boolean offer(Runnable task);

    /** Returns whether the caller is on the network thread. */
    boolean isCurrent();

    /**
     * Runs a task after at least the given delay, once or periodically, and returns a task that cancels it. Confined to
     * the network thread.
     */
    Runnable schedule(long millis, boolean again, Runnable task);

    /**
     * Resolves all addresses of a host, or fails if it is unknown. Must be called on the network thread, and completes
     * there.
     */
    CompletionStage<List<InetAddress>> lookUp(String host);

    /**
     * Opens a connection and later calls exactly one of the callbacks. Confined to the network thread.
     *
     * @param failed receives a human-readable reason
     */
    void connect(
            InetSocketAddress address, long timeoutMillis, Consumer<Connection> connected, Consumer<String> failed);

    /**
     * Returns threads for application code that may block, separate from those with other names.
     *
     * @param name the thread name prefix
     */
    Executor callbackThreads(String name);

    /**
     * Observes the exit of the process. Thread-safe.
     *
     * @param onExit runs on a dedicated thread at process exit, which waits for it
     * @param onMainFailed receives a description if the main thread ends with an uncaught exception
     */
    default ExitWatch watchExit(Runnable onExit, Consumer<String> onMainFailed) {
        return ExitWatch.NONE;
    }

    /**
     * Runs an action at process exit, after the application's shutdown hooks. Other threads are still running then.
     * Thread-safe.
     *
     * @return cancels the action
     */
    default Runnable beforeHalt(Runnable action) {
        return () -> {};
    }

    /** Returns a source of unpredictable random numbers. Thread-safe. */
    Random random();

    /** Stops the thread if the client owns it, and waits at most the given time. Must be called from another thread. */
    void shutdown(long waitMillis);

    /** An ordered, bidirectional byte stream. Confined to the network thread. */
    interface Connection {

        /**
         * Sets the listeners and starts reading.
         *
         * @param bytes receives data in chunks of any size
         * @param broken receives a human-readable reason when the connection ends; at most once, and not after {@link
         *     #close}
         */
        void listen(Consumer<byte[]> bytes, Consumer<String> broken);

        /** Sends bytes in order, taking ownership of the array. */
        void write(byte[] bytes);

        /** Closes the connection. The listeners are not called afterwards. */
        void close();

        /** Returns the remote address. */
        @Override
        String toString();
    }
}
