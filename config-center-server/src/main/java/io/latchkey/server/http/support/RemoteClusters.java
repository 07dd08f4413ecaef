package io.latchkey.server.http.support;

import io.latchkey.certificates.KeyStoreSource;
import java.net.URI;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The other clusters that an administrator has configured.
 *
 * @param addresses their admin UI URLs by name, without a trailing slash
 * @param authority the CA of their certificates, or null for the JVM truststore
 */
public record RemoteClusters(
        SortedMap<String, URI> addresses, @Nullable KeyStoreSource authority) {
    public static final RemoteClusters NONE = new RemoteClusters(new TreeMap<>(), null);
}
