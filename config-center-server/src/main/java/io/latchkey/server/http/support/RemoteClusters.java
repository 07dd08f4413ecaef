package io.latchkey.server.http.support;

import io.latchkey.certificates.KeyStoreSource;
import java.net.URI;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Clusters that an administrator has named.
 *
 * @param addresses of their admin UIs, by name, without a slash at the end
 * @param authority who signs their certificates; null for those whom Java trusts
 */
public record RemoteClusters(
        SortedMap<String, URI> addresses, @Nullable KeyStoreSource authority) {
    public static final RemoteClusters NONE = new RemoteClusters(new TreeMap<>(), null);
}
