package io.latchkey.server.config.search;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.description.DescriptionStore;
import io.latchkey.server.config.validation.FormatSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Scans the keys of all namespaces in order. Stops early on a timeout or a full page, and returns a cursor.
 *
 * @param allowed tests whether a key may be read
 * @param deadlineReached tests whether to stop
 */
public record KeyScan(ConfigTree config, KeyIndex keys, Predicate<ConfigKey> allowed, BooleanSupplier deadlineReached) {
    private static final int PAGE_KEYS = 1_000;

    /** @param next the namespace and key after which to resume, or null if the scan is complete */
    public record Page(
            List<KeySearch.Match> found, @Nullable String next) {}

    /** @param after the {@code next} of the previous page, or empty to start */
    public Page find(KeySearch search, int limit, String after) {
        List<KeySearch.Match> found = new ArrayList<>();
        int slash = after.indexOf('/');
        String first = slash < 0 ? after : after.substring(0, slash);
        boolean begun = false;
        for (String namespace : config.namespaces()) {
            int order = namespace.compareTo(first);
            String last = order == 0 && slash >= 0 ? after.substring(slash + 1) : "";
            DescriptionStore descriptions = new DescriptionStore(config.tree(), namespace);
            boolean more = order >= 0;
            while (more) {
                KeyIndex.Page page = keys.page(config, namespace, last, PAGE_KEYS);
                for (String name : page.keys()) {
                    // Examine at least one key, so that paging always makes progress.
                    if (found.size() == limit || (begun && deadlineReached.getAsBoolean())) {
                        return new Page(found, namespace + "/" + last);
                    }
                    begun = true;
                    last = name;
                    ConfigKey key = new ConfigKey(namespace, name);
                    ConfigKeyEntry entry = allowed.test(key) ? config.get(key) : null;
                    KeySearch.Match match = entry == null
                            ? null
                            : search.match(
                                    entry, descriptions.get(name), () -> FormatSettings.formatOf(config.tree(), key));
                    if (match != null) {
                        found.add(match);
                    }
                }
                more = page.more();
            }
        }
        return new Page(found, null);
    }
}
