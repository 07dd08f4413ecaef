package io.latchkey.spring.internal.refresh;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigRelease;
import io.latchkey.client.ConfigValue;
import io.latchkey.spring.ConfigurationChanged;
import jakarta.annotation.PostConstruct;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/** Situations in which a key must not be reported as applied, or must not stay rejected. */
class DeliveryStatusTest extends ApplicationFixture {
    static class Tokens {
        @Value("${tokens.key}")
        volatile String key;

        @Value("${tokens.scopes}")
        volatile List<String> scopes;

        @Value("${tokens.issuer}")
        volatile String issuer;

        @Autowired
        void complete(Environment unused) {
            issuer = "https://" + issuer;
        }

        @PostConstruct
        void encode() {
            key = "encoded " + key;
            scopes.add("openid");
        }
    }

    static class Route {
        private volatile String path;

        public String getPath() {
            return path;
        }

        public void setPath(String path) {
            this.path = path;
        }
    }

    @ConfigurationProperties("access")
    static class Access {
        private final List<String> open = new ArrayList<>();
        private final Map<String, Route> routes = new TreeMap<>();
        private final Route home = new Route();

        public List<String> getOpen() {
            return open;
        }

        public Map<String, Route> getRoutes() {
            return routes;
        }

        public Route getHome() {
            return home;
        }

        @PostConstruct
        void complete() {
            open.add("/health");
            routes.values().forEach(route -> route.path = "/" + route.path);
            home.path = "/" + home.path;
        }
    }

    @Test
    void a_value_that_an_initializer_modified_is_never_overwritten() throws Exception {
        List<String> keys =
                List.of("tokens.key", "tokens.scopes", "tokens.issuer", "access.open", "access.routes.a.path");
        keys.forEach(key -> given(key, "first"));
        start(Tokens.class, Access.class);
        for (String key : keys) {
            assertThat(put(key, "second")).as(key).contains(RESTART, "modified");
            assertThat(put(key, "first")).as(key).contains(APPLIED);
        }
        assertThat(put("access.home.path", "new")).as("not imported at startup").contains(RESTART, "modified");
        assertThat(delete("access.home.path")).contains(APPLIED);

        Tokens tokens = context.getBean(Tokens.class);
        Access access = context.getBean(Access.class);
        assertThat(List.of(
                        tokens.key,
                        tokens.scopes,
                        tokens.issuer,
                        access.open,
                        access.routes.get("a").path,
                        access.home.path))
                .isEqualTo(List.of(
                        "encoded first",
                        List.of("first", "openid"),
                        "https://first",
                        List.of("first", "/health"),
                        "/first",
                        "/null"));
    }

    static class Client {
        @Value("${client.limit:0}")
        volatile int limit;
    }

    record Copier(int d) {
        @Autowired
        Copier(BeanStyles.Shared shared) {
            this(shared.getD());
        }
    }

    record LiveLimits(ConfigValue<LiveRecordTest.Limits> limits) {}

    private AnnotationConfigApplicationContext child(Class<?>... beans) {
        AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext();
        child.setParent(context);
        child.register(beans);
        child.refresh();
        return child;
    }

    @Test
    void readers_in_a_child_context_leave_a_key_unconfirmed() throws Exception {
        start(BeanStyles.Shared.class);
        context.getEnvironment().getProperty("client.limit");
        assertThat(put("client.limit", "1")).contains(APPLIED);
        try (var child = child(Client.class, Copier.class)) {
            assertThat(put("client.limit", "2")).contains(UNCONFIRMED, "child context");
            assertThat(put("client.limit", "1")).contains(APPLIED);
            assertThat(put("p.d", "1")).contains(UNCONFIRMED, "child context");
            assertThat(child.getBean(Copier.class).d()).isEqualTo(6);
        }
    }

    @Test
    void an_autowired_object_that_is_not_a_bean_leaves_a_key_unconfirmed() throws Exception {
        start();
        context.getAutowireCapableBeanFactory().autowireBean(new Client());
        assertThat(put("client.limit", "2")).contains(UNCONFIRMED);
    }

    @Test
    void a_child_application_that_repeats_an_import_shares_the_status_of_its_parent() throws Exception {
        ConfigurableApplicationContext child = new SpringApplicationBuilder(Base.class)
                .bannerMode(Banner.Mode.OFF)
                .properties(
                        "latchkey.servers=" + server.connectString(),
                        "spring.config.import=optional:latchkey:" + namespace)
                .child(Client.class, LiveLimits.class)
                .run();
        context = (ConfigurableApplicationContext) child.getParent();
        put("limits.rate", "3");
        assertThat(child.getBean(LiveLimits.class).limits().get().rate()).isEqualTo(3);
        assertThat(put("client.limit", "2")).contains(UNCONFIRMED).doesNotContain(APPLIED);
        assertThat(child.getEnvironment().getProperty("client.limit")).isEqualTo("2");
    }

    @Test
    void config_value_in_a_child_application_receives_updates_from_its_parent() throws Exception {
        start();
        try (var child = new SpringApplicationBuilder(LiveLimits.class)
                .bannerMode(Banner.Mode.OFF)
                .parent(context)
                .run()) {
            assertThat(put("limits.rate", "3")).contains(APPLIED);
            assertThat(child.getBean(LiveLimits.class).limits().get().rate()).isEqualTo(3);
        }
    }

    static class HandOver {
        @Bean
        BeanStyles.Nested copy(BeanStyles.Shared shared) {
            BeanStyles.Nested copy = new BeanStyles.Nested();
            copy.setN(shared.getE());
            BeanUtils.copyProperties(shared, copy);
            return copy;
        }
    }

    static class Checked {
        private final BeanStyles.Settings settings;

        Checked(BeanStyles.Settings settings) {
            this.settings = Objects.requireNonNull(settings);
        }

        int a() {
            return settings.getA();
        }
    }

    @Test
    void bean_passed_to_a_library_leaves_its_keys_unconfirmed() throws Exception {
        start(BeanStyles.Shared.class, HandOver.class, BeanStyles.Settings.class, Checked.class);
        assertThat(put("p.d", "1")).contains(UNCONFIRMED, "bean 'copy'");
        assertThat(put("p.a", "2")).contains(APPLIED);
        assertThat(context.getBean(Checked.class).a()).isEqualTo(2);
    }

    @Test
    void status_of_a_file_edit_depends_only_on_the_properties_that_it_changed() throws Exception {
        given("a.yaml", "{p.a: 5, client.limit: 1}");
        start(BeanStyles.Parameter.class, Client.class);
        assertThat(put("a.yaml", "{p.a: 2, client.limit: 1}")).contains(RESTART);
        assertThat(put("a.yaml", "{p.a: 2, client.limit: 2}")).contains(APPLIED);
        assertThat(context.getBean(ConfigWatchLifecycle.class).awaitingRestart())
                .containsOnlyKeys("latchkey:" + namespace + "/a.yaml (p.a)");
        assertThat(put("a.yaml", "{p.a: '${base}', base: 3, client.limit: 2}")).contains(RESTART);
        assertThat(put("a.yaml", "{p.a: '${base}', base: 4, client.limit: 2}")).contains(RESTART);
        assertThat(put("a.yaml", "{client.limit: 2}")).contains(RESTART);
        assertThat(put("a.yaml", "{client.limit: 3}")).contains(APPLIED);
    }

    static class Bounds {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @Value("${min:1}")
        volatile int min;

        @Value("${max:5}")
        volatile int max;

        @EventListener
        void on(ConfigurationChanged change) {
            seen.add(min + "-" + max);
            if (min > max) {
                throw new IllegalArgumentException("min exceeds max");
            }
        }
    }

    @Test
    void rejected_key_is_retried_once_for_each_later_change() throws Exception {
        start(Bounds.class, ReconciliationTest.Range.class);
        Bounds bounds = context.getBean(Bounds.class);
        assertThat(put("min", "10")).contains(REFUSED);
        assertThat(put("max", "6")).contains(REFUSED);
        assertThat(put("max", "20")).contains(APPLIED);
        assertThat(bounds.seen).containsExactly("10-5", "1-5", "10-6", "1-5", "10-20");

        assertThat(put("range.core", "9")).contains(REFUSED);
        assertThat(put("range.max", "9")).contains(APPLIED);
        assertThat(context.getBean(ReconciliationTest.Range.class).core).isEqualTo(9);
        assertThat(context.getBean(ConfigWatchLifecycle.class).unused()).isEmpty();
    }

    @Test
    void a_change_examines_only_its_own_keys_and_the_others_keep_their_status() throws Exception {
        ConfigRelease release = admin.release();
        IntStream.range(0, 300).forEach(i -> release.put(namespace + "/item" + i, "1"));
        release.publish().toCompletableFuture().join();
        arguments.add("--item1=2");
        start();
        Set<String> examined = ConcurrentHashMap.newKeySet();
        Map<String, Object> local = new ConcurrentHashMap<>();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("local", local) {
            @Override
            public Object getProperty(String name) {
                examined.add(name);
                return super.getProperty(name);
            }
        });
        put("item0", "2");
        examined.clear();

        assertThat(put("item2", "2")).contains(APPLIED, "nothing has read 'item2'");
        // The previous change may still be in its last evaluation.
        assertThat(examined)
                .filteredOn(name -> name.startsWith("item"))
                .allMatch(name -> name.matches("item[02](\\[0])?"));
        ConfigWatchLifecycle watch = context.getBean(ConfigWatchLifecycle.class);
        assertThat(watch.unused()).containsOnlyKeys(namespace + "/item1");

        local.put("item3", "2");
        context.getEnvironment().getProperty("item2");
        assertThat(put("item2", "3")).doesNotContain("nothing has read 'item2'");
        assertThat(watch.unused()).containsOnlyKeys(namespace + "/item1", namespace + "/item3");
    }
}
