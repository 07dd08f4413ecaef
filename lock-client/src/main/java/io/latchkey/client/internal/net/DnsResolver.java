package io.latchkey.client.internal.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * Resolves names with the JVM's resolver, including the hosts file and the JVM's cache settings. Lookups can be slow,
 * so each runs on a daemon thread, at most one per name. Confined to the network thread.
 */
final class DnsResolver {
    private static final Pattern NUMERIC = Pattern.compile("[0-9.]+|.*:.*");

    private final Network network;
    private final Map<String, CompletableFuture<List<InetAddress>>> inFlight = new HashMap<>();

    DnsResolver(Network network) {
        this.network = network;
    }

    /**
     * Resolves all addresses of a host. Completes on the network thread, or fails with {@link UnknownHostException}.
     */
    CompletionStage<List<InetAddress>> lookUp(String host) {
        CompletableFuture<List<InetAddress>> already = inFlight.get(host);
        if (already != null) {
            return already;
        }
        CompletableFuture<List<InetAddress>> requested = new CompletableFuture<>();
        inFlight.put(host, requested);
        if (NUMERIC.matcher(host).matches()) {
            resolve(host, requested);
        } else {
            Thread.ofPlatform().daemon().name("latchkey-lookup").start(() -> resolve(host, requested));
        }
        return requested;
    }

    private void resolve(String host, CompletableFuture<List<InetAddress>> requested) {
        List<InetAddress> found = new ArrayList<>();
        UnknownHostException unknown = null;
        try {
            found.addAll(List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException e) {
            unknown = e;
        }
        UnknownHostException failure = unknown;
        boolean unused = network.offer(() -> {
            inFlight.remove(host);
            if (failure == null) {
                requested.complete(found);
            } else {
                requested.completeExceptionally(failure);
            }
        });
    }
}
