package io.latchkey.server.delivery;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values that clients should have. */
public interface ExpectedValues {
    /** Returns null if the client subscribes to none of the keys. */
    @Nullable
    LastChange lastFor(ConfigSubscriber subscriber);

    /** Returns a key's version, or null if the report does not cover the key. */
    @Nullable
    Integer version(String key);

    /** Returns the keys for which the client has a different value, each with its gray release number. */
    Map<String, Integer> gray(ConfigSubscriber subscriber);

    /**
     * Returns the zxid of the last gray release change. {@link #gray} holds only once the client has acknowledged
     * it. Returns 0 if the client does not report this.
     */
    long grayZxid(SubscriberEntry known);
}
