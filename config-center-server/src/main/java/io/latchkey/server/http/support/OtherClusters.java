package io.latchkey.server.http.support;

import io.latchkey.certificates.StoreFile;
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
public record OtherClusters(
        SortedMap<String, URI> addresses, @Nullable StoreFile authority) {
    public static final OtherClusters NONE = new OtherClusters(new TreeMap<>(), null);
}
