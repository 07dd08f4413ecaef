package io.latchkey.zab.sim;

import io.latchkey.client.ConfigClient;
import org.jspecify.annotations.Nullable;

/**
 * One client's writes to a configuration key that others also change, mostly conditional on the version that it saw
 * last.
 */
final class KeyPublishing {
    private static final String KEY = "shared/key";

    private final ClientProcess process;
    private final SimRandom random;
    private final int number;
    private @Nullable Integer lastSeenVersion;
    private int published;

    /**
     * @param number the client's number
     */
    KeyPublishing(ClientProcess process, SimRandom random, int number) {
        this.process = process;
        this.random = random;
        this.number = number;
    }

    void act(ConfigClient client) {
        Integer version = lastSeenVersion;
        if (random.oneIn(4)) {
            process.await(client.remove(KEY), (removed, failure) -> {});
            return;
        }
        String value = "value " + ++published + " of " + number;
        if (version == null) {
            process.await(client.publish(KEY, value), (newVersion, failure) -> published(value, newVersion));
        } else {
            lastSeenVersion = null;
            process.sim().keyVersions().onPublishRequested(value, version);
            process.await(client.publish(KEY, value, version), (newVersion, failure) -> published(value, newVersion));
        }
    }

    private void published(String value, @Nullable Integer version) {
        if (version != null) {
            lastSeenVersion = version;
            process.sim().keyVersions().onPublished(value, version);
        }
    }
}
