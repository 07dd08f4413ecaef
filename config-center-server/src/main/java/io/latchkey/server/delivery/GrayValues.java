package io.latchkey.server.delivery;

import io.latchkey.server.config.KeyChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Determines which gray release, if any, gives a client a value other than the expected one. */
public final class GrayValues {
    private final List<ReleaseKeys> parts = new ArrayList<>();

    /** @param others the release's keys whose values differ */
    private record ReleaseKeys(GrayRelease release, Set<String> keys, Set<String> others) {}

    /**
     * @param releases the releases in order of precedence
     * @param wanted returns a key's expected value, or null if the report does not cover it
     */
    public GrayValues(List<GrayRelease> releases, Function<String, @Nullable KeyChange> wanted) {
        for (GrayRelease release : releases) {
            Set<String> keys = new HashSet<>();
            Set<String> others = new HashSet<>();
            for (GrayRelease.Item item : release.items()) {
                String key = item.key().key();
                KeyChange change = wanted.apply(key);
                if (change != null) {
                    keys.add(key);
                    if (!Arrays.equals(item.value(), change.value())) {
                        others.add(key);
                    }
                }
            }
            if (!keys.isEmpty()) {
                parts.add(new ReleaseKeys(release, keys, others));
            }
        }
    }

    /** Returns the release number for each key for which the client has a different value. */
    public Map<String, Integer> of(ConfigSubscriber subscriber) {
        if (parts.isEmpty()) {
            return Map.of();
        }
        Map<String, Integer> found = new HashMap<>();
        Set<String> decided = new HashSet<>();
        for (ReleaseKeys part : parts) {
            if (part.release().audience().matches(subscriber, part.release().number())) {
                for (String key : part.keys()) {
                    if (subscriber.subscribesTo(key)
                            && decided.add(key)
                            && part.others().contains(key)) {
                        found.put(key, part.release().number());
                    }
                }
            }
        }
        return found;
    }
}
