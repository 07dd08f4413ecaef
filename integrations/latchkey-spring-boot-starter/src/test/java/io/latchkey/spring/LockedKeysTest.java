package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.util.UUIDConverter;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/**
 * Equal keys exclude each other. The expected names must never change, because instances of different versions exclude
 * each other only through them. Runs on two versions of Spring.
 */
@SuppressWarnings("JavaUtilDate")
class LockedKeysTest {
    private record Pair(Object left, Object right) implements Serializable {}

    static class Service {
        @Locked(value = "user-lock-#{#p0}", waitAtMost = "0s")
        public void run(Object key, Runnable body) {
            body.run();
        }

        @Locked(value = "user-lock-#{#p0}", waitAtMost = "0s")
        public Mono<Boolean> react(Object key, Mono<Boolean> body) {
            return body;
        }
    }

    private static LockFixture locks;
    private static AnnotationConfigApplicationContext context;
    private static LatchkeyLockRegistry registry;

    @BeforeAll
    static void start() {
        locks = new LockFixture();
        context = locks.context(Map.of(), Service.class);
        registry = new LatchkeyLockRegistry(context.getBean(LockClient.class), "keys");
    }

    @AfterAll
    static void stop() {
        context.close();
        locks.close();
    }

    private static Set<Object> ordered(Object... elements) {
        return new LinkedHashSet<>(List.of(elements));
    }

    static Stream<Arguments> expressionKeys() {
        return Stream.of(
                Arguments.of(ordered(10, 9), "9,10"),
                Arguments.of(ordered(9, 10), "9,10"),
                Arguments.of(List.of(10, 9), "10,9"),
                Arguments.of(new Object[] {ordered(2, 1), 0}, "1,2,0"),
                Arguments.of(List.of(new Date(0), 1), "1970-01-01T00:00:00Z,1"),
                Arguments.of(new Date(0), "1970-01-01T00:00:00Z"),
                Arguments.of(new TreeMap<>(Map.of("a", 1, "b", 2)).descendingMap(), "{a=1, b=2}"),
                Arguments.of(new Pair(ordered("b", 1), 2), "Pair[left=[1, b], right=2]"),
                Arguments.of(new Pair(ordered(2, 1), List.of(2, 1)), "Pair[left=[1, 2], right=[2, 1]]"),
                Arguments.of(1234567890, "1234567890"),
                Arguments.of("a//b", "32e9eece-bee8-3949-b78d-8679ab5a0978"));
    }

    @ParameterizedTest
    @MethodSource("expressionKeys")
    void locked_method_holds_the_name_of_its_key(Object key, String text) throws Exception {
        Service service = context.getBean(Service.class);
        String name = "user-lock-" + text;
        service.run(
                key, () -> service.run(key, () -> assertThat(locks.isFree(name)).isFalse()));
        assertThat(locks.isFree(name)).isTrue();
        Mono<Boolean> free = Mono.fromSupplier(() -> locks.isFree(name));
        assertThat(service.react(key, service.react(key, free)).block()).isFalse();

        LockLease other = locks.other.lock(name).acquire();
        assertThatThrownBy(() -> service.run(key, () -> {})).isInstanceOf(LockHeldException.class);
        assertThatThrownBy(() -> service.react(key, free).block()).isInstanceOf(LockHeldException.class);
        other.release();
    }

    static Stream<Arguments> registryKeys() {
        return Stream.of(
                Arguments.of("user-lock-1234567890", "user-lock-1234567890"),
                Arguments.of("a//b", "32e9eece-bee8-3949-b78d-8679ab5a0978"),
                Arguments.of(List.of("eu", 42), "d8d70a55-fa3a-3099-a84b-1d7b005ff815"),
                Arguments.of(ordered("b", "a"), "e56a5706-966c-3936-b973-05934056e16a"),
                Arguments.of(Map.of("a", "b"), "a93eb6be-d76f-3f4b-828a-c8edb1560935"),
                Arguments.of(new Pair("eu", "eu"), "317e25e1-1fc1-379b-b759-3cd257e6fff9"),
                Arguments.of(new Date(0), "116d1926-de4a-3e7a-9026-d59a0fae5bec"));
    }

    @ParameterizedTest
    @MethodSource("registryKeys")
    void registry_lock_holds_the_name_of_its_key(Object key, String text) {
        Lock lock = registry.obtain(key);
        lock.lock();
        assertThat(locks.isFree("keys/" + text)).isFalse();
        lock.unlock();
    }

    @ParameterizedTest
    @CsvSource({
        "report, report",
        "job-lock-1234567890, 4a750427-679f-3b9a-8a27-2d7de06823c8",
        "a//b, 32e9eece-bee8-3949-b78d-8679ab5a0978"
    })
    void task_holds_its_name(String task, String text) {
        SimpleLock lock = new LatchkeyLockProvider(context.getBean(LockClient.class), "tasks")
                .lock(new LockConfiguration(Instant.now(), task, Duration.ofHours(1), Duration.ZERO))
                .orElseThrow();
        assertThat(locks.isFree("tasks/" + text)).isFalse();
        lock.unlock();
    }

    static Stream<Arguments> equalKeys() {
        Object id = 1000L;
        return Stream.of(
                Arguments.of(new Pair(id, id), new Pair(1000L, 1000L)),
                Arguments.of(List.of("eu", 42), Arrays.asList("eu", 42)),
                Arguments.of(Map.of("a", 1), new TreeMap<>(Map.of("a", 1))),
                Arguments.of(new Pair(ordered(1, 2), "a"), new Pair(ordered(2, 1), "a")));
    }

    @ParameterizedTest
    @MethodSource("equalKeys")
    void equal_registry_keys_are_one_lock(Object key, Object equal) {
        Lock elsewhere = new LatchkeyLockRegistry(locks.other, "keys").obtain(equal);

        registry.obtain(key).lock();
        assertThat(elsewhere.tryLock()).isFalse();
        registry.renewLock(equal);
        registry.obtain(equal).unlock();

        assertThat(elsewhere.tryLock()).isTrue();
        elsewhere.unlock();
    }

    @Test
    void stable_registry_keys_keep_their_names() {
        for (Object key : List.of(new Pair("eu", 42L), new Date(0), Duration.ofDays(1))) {
            assertThat(registry.obtain(key)).hasToString("keys/" + UUIDConverter.getUUID(key));
        }
    }

    @Test
    void cyclic_registry_key_is_rejected() {
        List<Object> cyclic = new ArrayList<>();
        cyclic.add(new Pair(cyclic, 1));

        assertThatThrownBy(() -> registry.obtain(cyclic)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void registry_lock_is_a_distributed_lock_in_spring_integration_7() throws Exception {
        String name = "org.springframework.integration.support.locks.DistributedLock";
        assumeTrue(ClassUtils.isPresent(name, null), "requires Spring Integration 7");
        Class<?> type = Class.forName(name);
        Lock lock = registry.obtain("ttl");
        Duration ttl = Duration.ofMinutes(1);

        type.getMethod("lock", Duration.class).invoke(lock, ttl);
        assertThat(type.getMethod("tryLock", Duration.class, Duration.class).invoke(lock, Duration.ZERO, ttl))
                .isEqualTo(true);
        lock.unlock();
        assertThat(locks.isFree("keys/ttl")).isFalse();
        lock.unlock();
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }
}
