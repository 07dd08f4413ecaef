package io.latchkey.spring.internal.refresh;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.UnusedReason;
import io.latchkey.client.WhyUnused;
import io.latchkey.spring.Delivery;
import io.latchkey.spring.internal.beans.LiveRecordRegistrar;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.refresh.BeanStyles.Usage;
import io.latchkey.test.LatchkeyServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeansException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Generates applications from {@link BeanStyles} and applies random changes, invalid values, deletions and rollbacks.
 * After every step, a plain Spring context is started from the same properties as the oracle: each key that is reported
 * as applied must have the value that this fresh instance uses.
 */
@Tag("e2e")
class RandomChangesTest {
    private static final int STEPS = 100;
    private static final int NEW_SEEDS = 20;
    private static final int INVALID_PERCENT = 12;
    private static final List<String> FILES = List.of("a.properties", "b.properties");
    private static final List<String> PROPERTIES = List.of(
            "p.a", "p.b", "p.c", "p.d", "p.e", "p.base", "p.max-size", "p.list", "p.map.x", "p.map.y", "p.nested.n");

    private static LatchkeyServer server;
    private static ConfigClient admin;

    private final List<Class<?>> styles = new ArrayList<>();
    private final Map<String, String> published = new TreeMap<>();

    /** The last release that the application has not refused. */
    private final Map<String, String> accepted = new TreeMap<>();

    private final Map<String, List<String>> history = new HashMap<>();
    /** A file is judged by the properties that its last accepted edit changed. */
    private final Map<String, Set<String>> lastEdit = new HashMap<>();

    private Random random;
    private String namespace;

    @EnableAutoConfiguration
    static class Application {}

    @EnableConfigurationProperties
    static class PlainApplication {}

    @BeforeAll
    static void start() {
        server = LatchkeyServer.started();
        admin = Delivery.publisher(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {6, 8})
    void keys_reported_as_applied_match_a_fresh_instance_after_random_changes(long seed) throws Exception {
        run(seed, STEPS / 2);
    }

    /** Seed 3 generates an application whose beans all support live changes. */
    @Test
    void keys_reported_as_applied_match_a_fresh_instance_after_100_random_changes() throws Exception {
        run(3, STEPS);
    }

    /** {@code -Dseeds=17} or {@code -Dseeds=1-100} selects other seeds, and {@code -Dseed=17} another first seed. */
    static LongStream newSeeds() {
        long first = Long.getLong("seed", Long.getLong("test.seed", 1_000_000));
        String[] bounds = System.getProperty("seeds", first + "-" + (first + NEW_SEEDS - 1))
                .split("-", 2);
        return LongStream.rangeClosed(Long.parseLong(bounds[0]), Long.parseLong(bounds[bounds.length - 1]));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("newSeeds")
    void applied_keys_match_a_fresh_instance_for_new_seeds(long seed) {
        try {
            run(seed, STEPS);
        } catch (Exception | AssertionError e) {
            String replay =
                    "bin/test RandomChangesTest#applied_keys_match_a_fresh_instance_for_new_seeds -Dseeds=" + seed;
            throw new AssertionError("seed " + seed + " failed; replay: " + replay + "\n" + e, e);
        }
    }

    private void run(long seed, int steps) throws Exception {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        namespace = "random" + seed + "x" + steps;
        boolean liveOnly = seed % 3 == 0;
        BeanStyles.LIVE.stream().filter(style -> random.nextInt(4) > 0).forEach(styles::add);
        BeanStyles.FIXED.stream()
                .filter(style -> !liveOnly && random.nextInt(3) == 0)
                .forEach(styles::add);
        if (ClassUtils.isPresent("org.springframework.cloud.context.scope.refresh.RefreshScope", null)
                && random.nextBoolean()) {
            styles.add(BeanStyles.Refreshed.class);
        }
        for (int i = 0; i < 4; i++) {
            publish(randomChanges());
            while (fresh(published) == null) {
                publish(randomChanges());
            }
        }
        accepted.putAll(published);
        List<Class<?>> sources = new ArrayList<>(styles);
        sources.add(Application.class);
        Delivery delivery = new Delivery(server, admin, namespace);
        try (ConfigurableApplicationContext context =
                SpringApplication.run(sources.toArray(Class<?>[]::new), new String[] {
                    "--spring.main.banner-mode=off",
                    "--logging.level.root=ERROR",
                    "--latchkey.servers=" + server.connectString(),
                    "--spring.config.import=optional:latchkey:" + namespace
                })) {
            for (int step = 1; step <= steps; step++) {
                Map<String, String> before = new TreeMap<>(accepted);
                Map<String, @Nullable String> changes = randomChanges();
                String report = delivery.settled(publish(changes));
                String when = "seed %d, step %d, %s, after %s, published %s, accepted before %s"
                        .formatted(
                                seed,
                                step,
                                styles.stream().map(Class::getSimpleName).toList(),
                                changes,
                                published,
                                before);
                check(context, before, changes.keySet(), report, liveOnly, when);
            }
        }
    }

    private void check(
            ConfigurableApplicationContext context,
            Map<String, String> before,
            Set<String> changed,
            String report,
            boolean liveOnly,
            String when) {
        ConfigWatchLifecycle watch = context.getBean(ConfigWatchLifecycle.class);
        Map<String, UnusedReason> notInUse = byKey(watch.unused());
        Map<String, String> unconfirmed = byKey(watch.unconfirmed());
        String description = when + ", not in use " + notInUse + ", unconfirmed " + unconfirmed;
        Set<String> refused = new HashSet<>(notInUse.keySet());
        refused.removeIf(key -> notInUse.get(key).kind() != WhyUnused.REFUSED);
        if (refused.isEmpty()) {
            accepted.clear();
            accepted.putAll(published);
        }
        for (String file : FILES) {
            if (!Objects.equals(before.get(file), accepted.get(file))) {
                Map<String, Object> was = parse(before.get(file));
                Map<String, Object> now = parse(accepted.get(file));
                lastEdit.put(
                        file,
                        PropertyChanges.union(was, now).stream()
                                .filter(name -> !Objects.equals(was.get(name), now.get(name)))
                                .map(RandomChangesTest::canonical)
                                .collect(Collectors.toSet()));
            }
        }
        Set<String> notApplied = PropertyChanges.union(notInUse, unconfirmed);
        assertThat(report.contains("\"applied\":1"))
                .as("%s, server %s", description, report)
                .isEqualTo(refused.isEmpty() && changed.stream().noneMatch(notApplied::contains));
        if (!refused.isEmpty()) {
            assertThat(fresh(published))
                    .as("valid values are not rejected: %s", description)
                    .isNull();
        }
        if (liveOnly) {
            assertThat(unconfirmed).as(description).isEmpty();
            assertThat(notInUse.values()).as(description).noneMatch(reason -> reason.kind() == WhyUnused.RESTART);
        }
        Map<String, Object> expected = fresh(accepted);
        Map<String, Object> actual = uses(context);
        if (expected == null) {
            // Only code that cannot be run again, such as a @Bean method, can fail unnoticed.
            assertThat(notApplied)
                    .as("a fresh instance does not start: %s", description)
                    .isNotEmpty();
            assertThat(liveOnly)
                    .as("a fresh instance does not start: %s", description)
                    .isFalse();
            return;
        }
        for (String usage : PropertyChanges.union(expected, actual)) {
            if (!Objects.equals(expected.get(usage), actual.get(usage))) {
                String property = usage.substring(usage.indexOf(' ') + 1);
                String difference = "%s is %s instead of %s: %s"
                        .formatted(usage, actual.get(usage), expected.get(usage), description);
                assertThat(liveOnly).as(difference).isFalse();
                Set<String> responsible = responsible(property, before, changed);
                responsible.removeIf(key -> FILES.contains(key)
                        && !lastEdit.getOrDefault(key, Set.of(property)).contains(property));
                assertThat(notApplied).as(difference).containsAll(responsible);
            }
        }
    }

    /** Returns the key that supplies a property, and the key that has just stopped supplying it. */
    private Set<String> responsible(String property, Map<String, String> before, Set<String> changed) {
        Set<String> keys = new HashSet<>();
        String winner = winner(accepted, property);
        String previous = winner(before, property);
        if (winner != null) {
            keys.add(winner);
        }
        String remaining = previous == null ? null : accepted.get(previous);
        if (previous != null
                && changed.contains(previous)
                && (remaining == null || winner(Map.of(previous, remaining), property) == null)) {
            keys.add(previous);
        }
        return keys;
    }

    private static @Nullable String winner(Map<String, String> keys, String property) {
        if (keys.containsKey(property)) {
            return property;
        }
        for (int i = FILES.size() - 1; i >= 0; i--) {
            if (parse(keys.get(FILES.get(i))).keySet().stream()
                    .anyMatch(name -> canonical(name).equals(property))) {
                return FILES.get(i);
            }
        }
        return null;
    }

    private static String canonical(String name) {
        return name.replace("maxSize", "max-size").replaceAll("\\[\\d]", "");
    }

    private <T> Map<String, T> byKey(Map<String, T> reasons) {
        return reasons.entrySet().stream()
                .collect(
                        Collectors.toMap(each -> each.getKey().substring(namespace.length() + 1), Map.Entry::getValue));
    }

    private Map<String, @Nullable String> randomChanges() {
        Map<String, @Nullable String> changes = new TreeMap<>();
        if (random.nextBoolean()) { // Otherwise invalid values would hold back most changes.
            published.forEach((key, value) -> {
                if (value.contains("many")) {
                    changes.put(key, null);
                }
            });
        }
        for (int i = random.nextInt(4) == 0 ? 3 : 1; i > 0; i--) {
            String key = random.nextInt(4) == 0 ? pick(FILES) : pick(PROPERTIES);
            List<String> earlier = history.getOrDefault(key, List.of());
            int action = random.nextInt(10);
            if (action < 3 && published.containsKey(key)) {
                changes.put(key, null);
            } else if (action < 6 && earlier.size() > 1) {
                changes.put(key, earlier.get(earlier.size() - 2));
            } else {
                changes.put(key, FILES.contains(key) ? randomFile() : randomValue(key));
            }
        }
        return changes;
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String randomValue(String property) {
        if (random.nextInt(100) < INVALID_PERCENT) {
            return "many";
        }
        if (!property.equals("p.base") && random.nextInt(10) == 0) {
            return "${p.base:2}";
        }
        return random.nextInt(1, 6) + (property.equals("p.list") && random.nextBoolean() ? ",7" : "");
    }

    private String randomFile() {
        StringBuilder text = new StringBuilder();
        for (String property : PROPERTIES) {
            if (random.nextInt(5) > 0) {
                continue;
            }
            if (property.equals("p.list")) {
                for (int i = 0, size = random.nextInt(1, 4); i < size; i++) {
                    text.append("p.list[%d]=%d\n".formatted(i, random.nextInt(1, 3)));
                }
            } else {
                String name = random.nextBoolean() ? property : property.replace("max-size", "maxSize");
                text.append(name).append('=').append(randomValue(property)).append('\n');
            }
        }
        return text.toString();
    }

    private long publish(Map<String, @Nullable String> changes) {
        ConfigRelease release = admin.release().put(namespace + "/tick", "" + random.nextLong());
        changes.entrySet().removeIf(each -> Objects.equals(each.getValue(), published.get(each.getKey())));
        changes.forEach((key, value) -> {
            if (value == null) {
                release.remove(namespace + "/" + key);
                published.remove(key);
            } else {
                release.put(namespace + "/" + key, value);
                published.put(key, value);
                history.computeIfAbsent(key, same -> new ArrayList<>()).add(value);
            }
        });
        return release.publish().toCompletableFuture().join();
    }

    private static Map<String, Object> parse(@Nullable String file) {
        Map<String, Object> properties = new HashMap<>();
        if (file != null) {
            file.lines().map(line -> line.split("=", 2)).forEach(pair -> properties.put(pair[0], pair[1]));
        }
        return properties;
    }

    /** Starts the same beans without Latchkey. Returns null if they cannot be created. */
    private @Nullable Map<String, Object> fresh(Map<String, String> keys) {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            Map<String, Object> plain = new HashMap<>(keys);
            plain.keySet().removeAll(FILES);
            var sources = context.getEnvironment().getPropertySources();
            FILES.forEach(file -> sources.addFirst(new MapPropertySource(file, parse(keys.get(file)))));
            sources.addFirst(new MapPropertySource("keys", plain));
            ConfigurationPropertySources.attach(context.getEnvironment());
            context.getBeanFactory().setConversionService(ApplicationConversionService.getSharedInstance());
            context.getBeanFactory().registerScope("refresh", new SimpleThreadScope());
            context.register(PropertySourcesPlaceholderConfigurer.class, PlainApplication.class);
            styles.forEach(context::register);
            context.addBeanFactoryPostProcessor(new LiveRecordRegistrar(context));
            context.refresh();
            return uses(context);
        } catch (BeansException e) {
            return null;
        }
    }

    /** Returns the values in use, by bean class and property. */
    private static Map<String, Object> uses(ConfigurableApplicationContext context) {
        Map<String, Object> all = new TreeMap<>();
        context.getBeansOfType(Usage.class).forEach((name, bean) -> {
            String id = bean instanceof BeanStyles.Copy
                    ? name
                    : ClassUtils.getUserClass(bean).getSimpleName();
            bean.uses().forEach((property, value) -> all.put(id + " " + property, value));
        });
        return all;
    }
}
