package io.latchkey.testing.e2e;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.OutcomeUnknownException;
import io.latchkey.client.ServiceUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Publishes 0, 1, 2 and so on, each to one key or to three keys as a release. The highest number that a subscriber has
 * therefore determines all its other values.
 */
final class Publisher implements AutoCloseable {
    private static final int KEYS = 8;
    /**
     * Short enough that every phase of a restart sees a change; a shorter pause would take CPU time from the servers.
     */
    private static final long PAUSE_NANOS = 15_000_000;

    private final ConfigClient client;
    private final String namespace;
    private final Thread thread = new Thread(this::publish, "publisher");
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private volatile int published = -1;
    private volatile boolean stopping;

    Publisher(String servers, String namespace) throws Exception {
        this.client = TolerantClients.configClient(servers);
        this.namespace = namespace;
        publish(0);
        thread.start();
    }

    private static List<Integer> keys(int number) {
        if (number == 0) {
            return List.of(0, 1, 2, 3, 4, 5, 6, 7);
        }
        int key = number % KEYS;
        return number % 2 == 0 ? List.of(key) : List.of(key, (key + 1) % KEYS, (key + 3) % KEYS);
    }

    /** Returns one of the keys to which a number was published. */
    static String key(int number) {
        return "key-" + number % KEYS;
    }

    /** Returns all keys and values as they are immediately after a number was published. */
    static Map<String, String> after(int number) {
        Map<String, String> values = new TreeMap<>();
        for (int last = number; values.size() < KEYS; last--) {
            for (int key : keys(last)) {
                values.putIfAbsent("key-" + key, String.valueOf(last));
            }
        }
        return values;
    }

    private void publish() {
        try {
            while (!stopping) {
                publish(published + 1);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (Exception e) {
            failure.set(e);
        }
    }

    /** Retries a write whose outcome is unknown; identical values create no new version. */
    private void publish(int number) throws Exception {
        while (!isPublished(number)) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        published = number;
    }

    private boolean isPublished(int number) throws Exception {
        List<String> keys =
                keys(number).stream().map(key -> namespace + "/key-" + key).toList();
        String value = String.valueOf(number);
        try {
            if (keys.size() == 1) {
                Waiting.get(client.publish(keys.get(0), value));
            } else {
                ConfigRelease release = client.release();
                keys.forEach(key -> release.put(key, value));
                Waiting.get(release.publish());
            }
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof OutcomeUnknownException
                    || e.getCause() instanceof ServiceUnavailableException) {
                return false;
            }
            throw e;
        }
    }

    void awaitMore(int numbers) {
        int target = published + numbers;
        Waiting.until(
                numbers + " more values are published",
                () -> String.valueOf(failure.get()),
                () -> published >= target || failure.get() != null);
        check();
    }

    private void check() {
        if (failure.get() != null) {
            throw new AssertionError("the publisher failed", failure.get());
        }
    }

    /** Stops publishing, and returns the last number. */
    int stop() throws InterruptedException {
        stopping = true;
        thread.join();
        check();
        return published;
    }

    @Override
    public void close() {
        stopping = true;
        thread.interrupt();
        client.close();
    }
}
