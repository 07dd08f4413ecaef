package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An instance that disconnected without a clean exit soon after a release. This is a correlation: the server cannot
 * distinguish a crash from a network failure.
 *
 * @param keys the keys of the release that the instance subscribed to
 */
public record ReleaseCrash(Release release, ConfigSubscriber subscriber, List<String> keys) {
    /** The time in which a client that lost its server connects to another. */
    static final long RECONNECT_MS = TimeUnit.SECONDS.toMillis(5);

    /** A later crash is not attributed to the release. */
    static final long WINDOW_MS = TimeUnit.MINUTES.toMillis(5);

    /** The number of releases, and of gray release events, that are searched. */
    private static final int SEARCHED_MAX = 50;

    /** Returns the unresolved crashes. A later change to one of the keys resolves one. Must not run on an event loop. */
    public static List<ReleaseCrash> find(DeliveryTable deliveries, DataTree tree, String namespace, long nowMs) {
        List<SubscriberEntry> lost = deliveries.lost(tree, namespace).stream()
                .filter(entry ->
                        entry.receipt().zxid() > 0 && nowMs - entry.receipt().sinceMs() >= RECONNECT_MS)
                .toList();
        long fromMs = lost.stream()
                .mapToLong(entry -> entry.receipt().sinceMs() - WINDOW_MS)
                .min()
                .orElse(Long.MAX_VALUE);
        List<Release> releases = releasesSince(ReleaseStore.of(tree, namespace), fromMs);
        if (releases.isEmpty()) {
            return List.of();
        }
        List<GrayEvent> gray =
                new GrayHistory(tree, namespace).events().limit(SEARCHED_MAX).toList();
        List<ReleaseCrash> crashes = new ArrayList<>();
        for (SubscriberEntry entry : lost) {
            ReleaseCrash crash = attribute(entry, releases);
            if (crash != null
                    && !crash.isResolved(new ConfigTree(tree))
                    && !crash.followsGrayRelease(gray, entry.receipt().sinceMs())) {
                crashes.add(crash);
            }
        }
        return crashes;
    }

    /** Returns them newest first. */
    private static List<Release> releasesSince(ReleaseStore store, long fromMs) {
        List<Release> releases = new ArrayList<>();
        for (int number = store.newest(); number > 0 && releases.size() < SEARCHED_MAX; number--) {
            Release release = store.get(number);
            if (release == null || release.timeMs() < fromMs) {
                break;
            }
            releases.add(release);
        }
        return releases;
    }

    /**
     * Selects the first release that the instance did not acknowledge, or else the last one that it did. The newest
     * could be a rollback that was published before the server noticed the crash.
     */
    private static @Nullable ReleaseCrash attribute(SubscriberEntry entry, List<Release> newestFirst) {
        ReleaseCrash unacknowledged = null;
        for (Release release : newestFirst) {
            long delayMs = entry.receipt().sinceMs() - release.timeMs();
            if (delayMs < 0 || delayMs > WINDOW_MS) {
                continue;
            }
            List<String> keys = release.items().stream()
                    .map(Release.Item::key)
                    .filter(entry.subscriber()::subscribesTo)
                    .toList();
            if (keys.isEmpty()) {
                continue;
            }
            ReleaseCrash crash = new ReleaseCrash(release, entry.subscriber(), keys);
            if (release.zxid() <= entry.receipt().zxid()) {
                return unacknowledged == null ? crash : unacknowledged;
            }
            unacknowledged = crash;
        }
        return unacknowledged;
    }

    private boolean isResolved(ConfigTree config) {
        return keys.stream().anyMatch(key -> {
            Revision newest = config.newest(new ConfigKey(subscriber.namespace(), key));
            return newest == null || newest.zxid() > release.zxid();
        });
    }

    /** The crash of a canary is not attributed to an earlier release. */
    private boolean followsGrayRelease(List<GrayEvent> events, long lostMs) {
        return events.stream()
                .filter(event -> event.zxid() > release.zxid() && event.timeMs() <= lostMs)
                .map(GrayEvent::gray)
                .anyMatch(gray -> gray.audience().matches(subscriber, gray.number()));
    }
}
