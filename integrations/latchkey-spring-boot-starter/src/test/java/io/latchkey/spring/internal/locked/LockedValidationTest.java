package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.spring.CurrentLock;
import io.latchkey.spring.LockFixture;
import io.latchkey.spring.LockHeldException;
import io.latchkey.spring.Locked;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Lazy;
import reactor.core.publisher.Mono;

/** Startup validation and lock names. */
class LockedValidationTest {
    private static LockFixture locks;

    @BeforeAll
    static void start() {
        locks = new LockFixture();
    }

    @AfterAll
    static void stop() {
        locks.close();
    }

    static class PrivateMethod {
        @Locked("a")
        @SuppressWarnings("UnusedMethod")
        private void work() {}
    }

    static class InheritedPrivateMethod extends PrivateMethod {}

    static class StaticMethod {
        @Locked("a")
        public static void work() {}
    }

    static class FinalMethod {
        @Locked("a")
        public final void work() {}
    }

    interface Job {
        @Locked("a")
        String work();
    }

    static final class FinalClass implements Job {
        private final CurrentLock current;

        FinalClass(CurrentLock current) {
            this.current = current;
        }

        @Override
        public String work() {
            return current.token().lock();
        }
    }

    @Lazy
    static class LazyBean extends FinalMethod {}

    static class Initializer implements InitializingBean {
        @Locked("a")
        @Override
        public void afterPropertiesSet() {}
    }

    static class ReturnsFuture {
        @Locked("a")
        public Future<String> work() {
            return new CompletableFuture<>();
        }
    }

    static class ReturnsStream {
        @Locked("a")
        public Stream<String> work() {
            return Stream.of("a");
        }
    }

    static class ReturnsCallable {
        @Locked("a")
        public Callable<String> work() {
            return () -> "a";
        }
    }

    static class ReturnsFlowPublisher {
        @Locked("a")
        public Flow.Publisher<String> work() {
            return subscriber -> {};
        }
    }

    static class OutsideItsInterface implements Runnable {
        @Override
        public void run() {}

        @Locked("a")
        public void work() {}
    }

    private static List<String> warnings(Runnable startup) {
        Logger logger = (Logger) LoggerFactory.getLogger(LockedValidator.class);
        ListAppender<ILoggingEvent> appender = new ListAppender<>();
        appender.start();
        logger.addAppender(appender);
        try {
            startup.run();
        } finally {
            logger.detachAppender(appender);
        }
        return appender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                PrivateMethod.class,
                InheritedPrivateMethod.class,
                StaticMethod.class,
                FinalMethod.class,
                FinalClass.class,
                LazyBean.class,
                Initializer.class,
                ReturnsFuture.class,
                ReturnsStream.class,
                ReturnsCallable.class,
                ReturnsFlowPublisher.class
            })
    void unsupported_locked_method_fails_startup_unless_validation_is_set_to_warn(Class<?> bean) {
        assertThatThrownBy(() -> locks.context(Map.of(), bean))
                .hasMessageContainingAll("@Locked cannot protect", "latchkey.locked.validation=warn");
        assertThat(warnings(() -> locks.context(Map.of("latchkey.locked.validation", "warn"), bean)
                        .close()))
                .singleElement()
                .asString()
                .startsWith("@Locked cannot protect");
    }

    @Test
    void an_interface_proxy_protects_only_interface_methods() {
        Map<String, Object> interfaces = Map.of("spring.aop.proxy-target-class", "false");
        try (var context = locks.context(interfaces, FinalClass.class)) {
            assertThat(context.getBean(Job.class).work()).isEqualTo("a");
        }
        assertThatThrownBy(() -> locks.context(interfaces, OutsideItsInterface.class))
                .hasMessageContaining("no interface");
    }

    @Test
    void an_instance_that_was_never_post_processed_fails_startup() {
        assertThatThrownBy(() -> locks.context(
                        Map.of(),
                        context -> context.getBeanFactory().registerSingleton("raw", new OutsideItsInterface())))
                .hasMessageContainingAll("'raw'", "no proxy");
    }

    static class Mistakes {
        @Locked("orders/#{#id")
        public void malformedName(long id) {}

        @Locked(value = "a", waitAtMost = "soon")
        public void malformedWait() {}

        @Locked("#id")
        public String lock4jStyle(String id) {
            return id;
        }

        @Locked("orders/#{#typo}")
        public void unknownParameter(long id) {}

        @Locked("orders/#{@missing.id}")
        public void unknownBean() {}

        @Locked("report-${undefined}")
        public void unresolvedPlaceholder() {}
    }

    @Test
    void invalid_annotation_attributes_are_logged_and_the_application_starts() {
        List<String> warnings = warnings(() -> {
            try (var context = locks.context(Map.of(), Mistakes.class)) {
                Mistakes bean = context.getBean(Mistakes.class);
                assertThat(bean.lock4jStyle("7")).isEqualTo("7");
                assertThatThrownBy(() -> bean.malformedName(1)).hasMessageContaining("not a valid expression");
                assertThatThrownBy(bean::malformedWait).hasMessageContaining("must be a duration");
            }
        });
        assertThat(warnings).hasSize(6);
        assertThat(String.join("\n", warnings))
                .contains("malformedName", "\"soon\"", "write #{#id}", "#typo", "@missing", "${undefined}");
    }

    static class Names {
        private final CurrentLock current;

        Names(CurrentLock current) {
            this.current = current;
        }

        @Locked("key/#{#key}")
        public String of(Object key) {
            return current.token().lock();
        }

        @Locked(value = "report-${region}-#{@tenant}", waitAtMost = "${report.wait:0s}")
        public String report() {
            return current.token().lock();
        }

        @Locked(value = "busy", waitAtMost = "#{@patience}")
        public void busy() {}

        @Locked("generic")
        public Object call(Supplier<Object> work) {
            return work.get();
        }
    }

    record Key(String tenant, Object id) {}

    enum Tier {
        GOLD;

        @Override
        public String toString() {
            return "Gold";
        }
    }

    private static AnnotationConfigApplicationContext names() {
        return locks.context(Map.of("region", "north"), context -> {
            context.register(Names.class);
            context.registerBean("tenant", String.class, () -> "acme");
            context.registerBean("patience", Duration.class, () -> Duration.ofMillis(20));
        });
    }

    @Test
    void names_and_durations_resolve_placeholders_and_beans() throws Exception {
        try (var context = names()) {
            Names names = context.getBean(Names.class);
            assertThat(names.report()).isEqualTo("report-north-acme");
            LockLease held = locks.other.lock("busy").acquire();
            assertThatThrownBy(names::busy)
                    .isInstanceOf(LockHeldException.class)
                    .hasMessageContaining("20 ms");
            held.release();
        }
    }

    @Test
    void lock_name_accepts_any_value_with_a_stable_string_form() {
        try (var context = names()) {
            Names names = context.getBean(Names.class);
            UUID id = UUID.randomUUID();
            assertThat(Stream.of(42L, Tier.GOLD, id, List.of(1, 2), new int[] {3, 4}, "a/b")
                            .map(names::of))
                    .as("names of earlier versions")
                    .containsExactly("key/42", "key/GOLD", "key/" + id, "key/1,2", "key/3,4", "key/a/b");
            LocalDate day = LocalDate.of(2024, 2, 29);
            assertThat(Stream.of(day, List.of(day, day), new Key("acme", 7)).map(names::of))
                    .containsExactly("key/2024-02-29", "key/2024-02-29,2024-02-29", "key/Key[tenant=acme, id=7]");
            assertThat(names.of("https://a.example/"))
                    .isEqualTo("key/" + UUID.nameUUIDFromBytes("https://a.example/".getBytes(StandardCharsets.UTF_8)));
            for (Object unstable : List.of(new Object(), new Key("acme", new byte[1]), List.of(new Object()))) {
                assertThatThrownBy(() -> names.of(unstable))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("stable");
            }
        }
    }

    @Test
    void async_result_of_a_method_with_a_generic_return_type_is_rejected() {
        try (var context = names()) {
            assertThatThrownBy(() -> context.getBean(Names.class).call(Mono::never))
                    .hasMessageContainingAll("@Locked", "Names.call");
            assertThat(locks.isFree("generic")).isTrue();
        }
    }

    @Test
    void interrupted_wait_preserves_the_interrupt_flag() {
        try (var context = names()) {
            Names names = context.getBean(Names.class);
            names.of(1);
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> names.of(1))
                    .isInstanceOf(LockUnavailableException.class)
                    .hasCauseInstanceOf(InterruptedException.class);
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
