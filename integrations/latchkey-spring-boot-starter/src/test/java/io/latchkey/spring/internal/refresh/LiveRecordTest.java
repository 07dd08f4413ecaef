package io.latchkey.spring.internal.refresh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigValue;
import io.latchkey.client.Registration;
import io.latchkey.spring.ConfigurationChanged;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.samples.Clinic;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

class LiveRecordTest extends ApplicationFixture {
    @ConfigurationProperties("pool")
    record Pool(
            @DefaultValue("1") int min,
            @DefaultValue("5") int max,
            @DefaultValue("1s") Duration timeout,
            @DefaultValue List<String> hosts)
            implements Validator {
        Pool {
            if (min < 0) {
                throw new IllegalArgumentException("min is " + min);
            }
        }

        @Override
        public boolean supports(Class<?> type) {
            return type == Pool.class;
        }

        @Override
        public void validate(Object target, Errors errors) {
            if (min > max) {
                errors.rejectValue("min", "order", "exceeds max");
            }
        }
    }

    @ConfigurationProperties("limits")
    record Limits(@DefaultValue("1") int rate) {}

    @EnableConfigurationProperties(Pool.class)
    record Orders(ConfigValue<Pool> pool, ConfigValue<Limits> limits) {}

    static class Greeter {
        @Value("${greeting:hello}")
        volatile String greeting;

        @Value("${batch:1}")
        volatile int batch;
    }

    @ConfigurationProperties("web")
    record Routes(Map<String, String> rules) {}

    @ConfigurationProperties("web")
    static class MutableRoutes {
        private final Map<String, String> rules = new LinkedHashMap<>();

        public Map<String, String> getRules() {
            return rules;
        }
    }

    @EnableConfigurationProperties(MutableRoutes.class)
    record Router(ConfigValue<Routes> live, MutableRoutes mutable) {}

    private Orders orders() {
        return context.getBean(Orders.class);
    }

    private Pool pool() {
        return orders().pool().get();
    }

    @Test
    void maps_follow_a_file_that_only_changes_the_order_of_their_entries() throws Exception {
        given("a.yaml", "web.rules: {all: allow, admin: deny}");
        start(Router.class);
        Router router = context.getBean(Router.class);

        assertThat(put("a.yaml", "web.rules: {admin: deny, all: allow}")).contains(APPLIED);
        assertThat(router.mutable().getRules().keySet()).containsExactly("admin", "all");
        Routes routes = router.live().get();
        assertThat(routes.rules().keySet()).containsExactly("admin", "all");

        assertThat(put("a.yaml", "other: 1\nweb.rules: {admin: deny, all: allow}"))
                .contains(APPLIED);
        assertThat(router.live().get()).isSameAs(routes);
    }

    @Test
    void release_replaces_the_bound_record_and_is_reported_as_applied() throws Exception {
        given("pool.max", "6");
        start(Orders.class);
        assertThat(pool().max()).isEqualTo(6);
        assertThat(orders().pool().key()).isEqualTo("pool");
        List<String> changes = new CopyOnWriteArrayList<>();
        Registration listener = orders().pool()
                .onChange((before, after) -> changes.add(before.max() + " to " + after.max() + " at rate "
                        + orders().limits().get().rate()));

        assertThat(delivery.of(Map.of(
                        "pool.min",
                        "20",
                        "pool.max",
                        "30",
                        "pool.timeout",
                        "2m",
                        "a.yaml",
                        "pool.hosts: [a, b]",
                        "limits.rate",
                        "3")))
                .contains(APPLIED, "\"unread\":[]");
        Pool replaced = pool();
        assertThat(replaced).isEqualTo(new Pool(20, 30, Duration.ofMinutes(2), List.of("a", "b")));
        assertThat(put("pool.mxa", "1")).contains(APPLIED, "nothing has read 'pool.mxa'");
        assertThat(pool()).isSameAs(replaced);
        listener.close();
        assertThat(delete("pool.min")).contains(APPLIED);
        assertThat(pool().min()).isEqualTo(1);
        assertThat(changes).containsExactly("6 to 30 at rate 3");
    }

    @Test
    void invalid_release_is_rejected_as_a_whole_until_it_becomes_valid() throws Exception {
        start(Orders.class, Greeter.class);
        Pool initial = pool();
        assertThat(put("pool.min", "-77")).contains(REFUSED).doesNotContain("-77");
        assertThat(delivery.of(Map.of("pool.min", "9", "pool.timeout", "3s", "greeting", "hi")))
                .contains(REFUSED, "exceeds max");
        assertThat(pool()).isSameAs(initial);
        assertThat(context.getBean(Greeter.class).greeting).isEqualTo("hello");

        assertThat(put("pool.hosts", "a")).as("a later release").contains(REFUSED);
        assertThat(put("pool.max", "10")).contains(APPLIED);
        assertThat(pool()).isEqualTo(new Pool(9, 10, Duration.ofSeconds(3), List.of("a")));
        assertThat(context.getBean(Greeter.class).greeting).isEqualTo("hi");
    }

    @Test
    void record_is_unchanged_if_another_bean_rejects_a_key_of_the_release() throws Exception {
        start(Orders.class, Greeter.class);
        Pool initial = pool();
        assertThat(delivery.of(Map.of("a.yaml", "{pool.min: 2, batch: many}", "pool.max", "9")))
                .contains(REFUSED);
        assertThat(pool()).isSameAs(initial);
    }

    @Test
    void other_threads_never_see_a_value_that_a_listener_rejects() throws Exception {
        start(Orders.class);
        List<Integer> first = new CopyOnWriteArrayList<>();
        List<Integer> otherThread = new CopyOnWriteArrayList<>();
        orders().pool().onChange((before, after) -> first.add(after.max()));
        orders().pool().onChange((before, after) -> {
            otherThread.add(CompletableFuture.supplyAsync(() -> pool().max(), task -> new Thread(task).start())
                    .join());
            if (after.max() > 10 * orders().limits().get().rate()) {
                throw new IllegalArgumentException("too large");
            }
        });
        assertThat(put("pool.max", "15")).contains(REFUSED, "a listener of Pool failed");
        assertThat(first).as("accepted, then rolled back").containsExactly(15, 5);
        assertThat(otherThread).containsExactly(5);
        assertThat(context.getEnvironment().getProperty("pool.max")).isNull();

        assertThat(put("limits.rate", "2")).contains(APPLIED);
        assertThat(pool().max()).isEqualTo(15);
    }

    @Test
    void rejection_reason_includes_the_exception_class_but_not_its_message() throws Exception {
        start(Orders.class);
        assertThat(put("pool.min", "-7"))
                .contains(REFUSED, "the constructor threw java.lang.IllegalArgumentException")
                .doesNotContain("min is -7");
    }

    static class Veto {
        @EventListener
        void on(ConfigurationChanged change) {
            throw new IllegalStateException("never");
        }
    }

    @Test
    void event_listener_exception_rolls_back_the_record() throws Exception {
        start(Orders.class, Veto.class);
        Pool initial = pool();
        assertThat(put("pool.max", "7")).contains(REFUSED);
        assertThat(pool()).isSameAs(initial);
    }

    static class Consumers {
        @Bean
        StringBuilder copied(ConfigValue<Limits> limits) {
            return new StringBuilder(limits.get().rate());
        }

        @Bean
        AtomicInteger resized(ObjectProvider<ConfigValue<Pool>> pool) {
            AtomicInteger size = new AtomicInteger(pool.getObject().get().max());
            pool.getObject().onChange((before, after) -> size.set(after.max()));
            return size;
        }
    }

    @Test
    void bean_that_reads_a_config_value_at_creation_is_unconfirmed_without_listener() throws Exception {
        start(Consumers.class);
        assertThat(put("pool.max", "7")).contains(APPLIED);
        assertThat(context.getBean(AtomicInteger.class)).hasValue(7);
        assertThat(put("limits.rate", "7")).contains(UNCONFIRMED, "bean 'copied'");
        assertThat(delete("limits.rate")).contains(APPLIED);
    }

    @Test
    void application_in_a_spring_package_is_updated_like_any_other() throws Exception {
        start(Clinic.class);
        assertThat(put("limits.visits", "7")).contains(APPLIED);
        assertThat(context.getBean(Clinic.class).limits.get().visits()).isEqualTo(7);
        assertThat(put("rooms.name", "east")).contains(APPLIED);
        assertThat(put("rooms.count", "3")).contains(UNCONFIRMED, "was initialized from the previous value");
    }

    @Test
    void linkage_error_in_a_listener_rejects_the_change_until_it_is_rolled_back() throws Exception {
        start(Orders.class);
        orders().pool().onChange((before, after) -> {
            throw new NoClassDefFoundError("com/example/Missing");
        });
        assertThat(put("pool.max", "7")).contains(REFUSED, "NoClassDefFoundError");
        delete("pool.max");
        assertThat(put("limits.rate", "2")).contains(APPLIED);
    }

    record Plain(Pool pool) {}

    @Test
    void a_bean_that_injects_the_plain_record_requires_a_restart() throws Exception {
        start(Orders.class, Plain.class);
        assertThat(put("pool.max", "7")).contains(RESTART, "must inject ConfigValue<Pool>");
        assertThat(pool().max()).isEqualTo(7);
    }

    @Test
    void later_lookup_of_the_plain_record_returns_the_current_values() throws Exception {
        start(Orders.class);
        context.getBean(Pool.class);
        assertThat(put("pool.max", "7")).contains(APPLIED);
        assertThat(context.getBean(Pool.class).max()).isEqualTo(7);
    }

    record Mutable(ConfigValue<BeanStyles.Shared> shared) {}

    @Test
    void startup_fails_for_invalid_values_and_for_types_with_setters() {
        assertThatThrownBy(() -> start(Mutable.class)).hasMessageContaining("must be bound by its constructor");
        given("pool.min", "9");
        assertThatThrownBy(() -> start(Orders.class)).hasRootCauseInstanceOf(BindValidationException.class);
    }

    @Test
    void config_value_is_injected_without_an_import_or_auto_configuration() {
        context = SpringApplication.run(Orders.class, "--pool.max=8", "--spring.main.banner-mode=off");
        assertThat(pool().max()).isEqualTo(8);
        assertThat(new Orders(ConfigValue.of(pool()), ConfigValue.of(new Limits(2)))
                        .limits()
                        .get()
                        .rate())
                .isEqualTo(2);
    }
}
