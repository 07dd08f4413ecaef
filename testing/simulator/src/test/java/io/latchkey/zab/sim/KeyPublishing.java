package io.latchkey.zab.sim;

import io.latchkey.client.ConfigClient;
import org.jspecify.annotations.Nullable;

/**
 * What one client does with a configuration key that others change too: on condition of the version that it saw last,
 * mostly.
 */
final class KeyPublishing {
    private static final String KEY = "shared/key";

    private final ClientProcess process;
    private final SimRandom dice;
    private final int number;
    private @Nullable Integer seen;
    private int published;

    /** @param number of the client */
    KeyPublishing(ClientProcess process, SimRandom dice, int number) {
        this.process = process;
        this.dice = dice;
        this.number = number;
    }

    void act(ConfigClient client) {
        Integer version = seen;
        if (dice.oneIn(4)) {
            process.await(client.remove(KEY), (removed, failure) -> {});
            return;
        }
        String value = "value " + ++published + " of " + number;
        if (version == null) {
            process.await(client.publish(KEY, value), (made, failure) -> published(value, made));
        } else {
            seen = null;
            process.sim().keyVersions().onAsked(value, version);
            process.await(client.publish(KEY, value, version), (made, failure) -> published(value, made));
        }
    }

    private void published(String value, @Nullable Integer version) {
        if (version != null) {
            seen = version;
            process.sim().keyVersions().onTold(value, version);
        }
    }
}
