package io.latchkey.server.http.config;

import io.latchkey.server.api.delivery.CrashedRelease;
import io.latchkey.server.config.Release;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.ReleaseCrash;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the releases after which instances crashed, limited to the keys that the caller may read. */
record CrashAttention(DeliveryTable deliveries, AuthenticatedCaller caller) {
    private static final int KEYS_MAX = 1_000;

    /** Must not run on an event loop. */
    Stream<CrashedRelease> list(DataTree tree, Predicate<String> namespaces, long nowMs) {
        return deliveries.namespacesWithLost().stream()
                .filter(namespaces)
                .flatMap(namespace -> ReleaseCrash.find(deliveries, tree, namespace, nowMs).stream()
                        .filter(crash -> crash.keys().stream().anyMatch(key -> caller.canReadKey(namespace, key)))
                        .collect(Collectors.groupingBy(
                                crash -> crash.release().number(), TreeMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .map(crashes -> describe(namespace, crashes)));
    }

    private CrashedRelease describe(String namespace, List<ReleaseCrash> crashes) {
        Release release = crashes.get(0).release();
        List<String> keys = crashes.stream()
                .flatMap(crash -> crash.keys().stream())
                .distinct()
                .filter(key -> caller.canReadKey(namespace, key))
                .sorted()
                .limit(KEYS_MAX)
                .toList();
        long instances = crashes.stream()
                .map(crash -> List.of(
                        crash.subscriber().application(), crash.subscriber().instance()))
                .distinct()
                .count();
        return new CrashedRelease(namespace, release.number(), release.timeMs(), keys, (int) instances);
    }
}
