package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigDefault;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ViewOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After any sequence of valid and invalid releases, a view that has received all of them has the same values as a newly
 * opened view. If a new view cannot start, it has the values of the last release with which one could.
 */
@LatchkeyTest
@Tag("e2e")
class HistoryIndependenceTest {
    private static final int SEEDS = 20;
    private static final int RELEASES = 60;
    private static final int FAULT_PERCENT = 12;
    private static final List<String> KEYS = List.of(
            "pool.min", "pool/max", "pool.pause", "pool.hosts", "pool.limits.eu", "limit", "host", "app.yaml", "url");

    record Pool(
            @ConfigDefault("1") int min,
            @ConfigDefault("9") int max,
            @ConfigDefault("2s") Duration pause,
            List<Integer> hosts,
            Map<String, Integer> limits) {
        Pool {
            if (min > max) {
                throw new IllegalArgumentException("min is above max");
            }
        }
    }

    /** The typed values that an application reads from a view. */
    private static final class BoundValues {
        private final ConfigView view;
        private final List<ConfigValue<?>> values = new ArrayList<>();
        private List<Object> lastUsable;

        /** @throws ConfigFormatException if a value is unusable */
        BoundValues(ConfigView view) {
            this.view = view;
            values.add(view.value("limit", Integer.class, 3));
            values.add(view.value("limit", Long.class, 6L));
            values.add(view.value("url", String.class, "none"));
            values.add(view.value("app.yaml").at("db.max", int.class, 4));
            values.add(view.value("app.yaml").at("db.min", int.class, 5));
            values.add(view.bind("pool", Pool.class));
            values.add(view.value("tick", String.class, ""));
            lastUsable = now();
        }

        List<Object> now() {
            List<Object> now = new ArrayList<>();
            values.forEach(value -> now.add(value.get()));
            return now;
        }
    }

    private static ConfigView open(ConfigClient client, String namespace) throws InterruptedException {
        return client.view(namespace, ViewOptions.defaults().withPlaceholders()).ready(Waiting.DEADLINE);
    }

    @Test
    void long_lived_view_matches_a_fresh_view_or_reports_the_rejected_keys(
            LatchkeyServer server, ConfigClient admin, ConfigClient service, ConfigClient other) throws Exception {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            String namespace = "lived" + seed;
            Map<String, String> published = new TreeMap<>();
            BoundValues longLived = new BoundValues(open(service, namespace));
            for (int i = 0; i < RELEASES; i++) {
                release(admin, namespace, published, random, i);

                compare("seed " + seed + ", release " + i + ", " + published, longLived, other, namespace);
            }
            longLived.view.close();
        }
    }

    private static long release(
            ConfigClient admin, String namespace, Map<String, String> published, Random random, int number)
            throws Exception {
        ConfigRelease release = admin.release().put(namespace + "/tick", "" + number);
        Map<String, String> changes = new TreeMap<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            changes.put(key, random.nextInt(6) == 0 ? "" : value(key, random));
        }
        changes.forEach((key, value) -> {
            if (!value.isEmpty()) {
                release.put(namespace + "/" + key, value);
                published.put(key, value);
            } else if (published.remove(key) != null) {
                release.remove(namespace + "/" + key);
            }
        });
        return Waiting.get(release.publish());
    }

    private static String value(String key, Random random) {
        boolean bad = random.nextInt(100) < FAULT_PERCENT;
        int number = random.nextInt(2, 9);
        return switch (key) {
            case "app.yaml" -> "db: {max: %s, min: %d%s".formatted(bad ? "many" : number, number, bad ? "" : "}");
            case "url" -> bad ? "${nothing}" : "http://${host:here}:" + number;
            case "pool.pause" -> bad ? "soon" : number + "s";
            case "pool.hosts" -> bad ? "a" : number + ", 1";
            default -> bad ? "many" : "" + number;
        };
    }

    private static void compare(String when, BoundValues longLived, ConfigClient other, String namespace)
            throws Exception {

        try (ConfigView view = open(other, namespace)) {
            longLived.lastUsable = new BoundValues(view).now();
            Waiting.until(
                    when,
                    () -> longLived.view.zxid() >= view.zxid()
                            && longLived.view.refused().isEmpty());
        } catch (ConfigFormatException _) {
            Waiting.until(when, () -> longLived.view.refused().containsKey("tick"));
        }
        assertThat(longLived.now()).as(when).isEqualTo(longLived.lastUsable);
    }
}
