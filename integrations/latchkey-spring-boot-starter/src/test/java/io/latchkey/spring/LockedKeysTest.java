package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.util.UUIDConverter;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/** Equal keys exclude each other, and also the instances of earlier releases. Runs on two versions of Spring. */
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
        Date date = new Date(0);
        return Stream.of(
                Arguments.of(ordered(10, 9), "9,10", "10,9"),
                Arguments.of(ordered(9, 10), "9,10", "9,10"),
                Arguments.of(List.of(10, 9), "10,9", "10,9"),
                Arguments.of(date, "1970-01-01T00:00:00Z", date.toString()),
                Arguments.of(new TreeMap<>(Map.of("a", 1, "b", 2)).descendingMap(), "{a=1, b=2}", "{b=2, a=1}"),
                Arguments.of(new Pair(ordered("b", 1), 2), "Pair[left=[1, b], right=2]", "Pair[left=[b, 1], right=2]"),
                Arguments.of(
                        new Pair(ordered(2, 1), List.of(2, 1)),
                        "Pair[left=[1, 2], right=[2, 1]]",
                        "Pair[left=[2, 1], right=[2, 1]]"),
                Arguments.of(1234567890, "1234567890", "e807f1fc-f82d-332f-9bb0-18ca6738a19f"));
    }

    @ParameterizedTest
    @MethodSource("expressionKeys")
    void locked_method_holds_the_canonical_and_the_legacy_name(Object key, String canonical, String legacy)
            throws Exception {
        Service service = context.getBean(Service.class);
        for (String name : List.of("user-lock-" + legacy, "user-lock-" + canonical)) {
            service.run(
                    key,
                    () -> service.run(key, () -> assertThat(locks.isFree(name)).isFalse()));
            assertThat(locks.isFree(name)).isTrue();
            Mono<Boolean> free = Mono.fromSupplier(() -> locks.isFree(name));
            assertThat(service.react(key, service.react(key, free)).block()).isFalse();

            LockLease other = locks.other.lock(name).acquire();
            assertThatThrownBy(() -> service.run(key, () -> {})).isInstanceOf(LockHeldException.class);
            assertThatThrownBy(() -> service.react(key, free).block()).isInstanceOf(LockHeldException.class);
            other.release();
        }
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
    void equal_registry_keys_are_one_lock(Object key, Object equal) throws Exception {
        String legacy = "keys/" + UUIDConverter.getUUID(key);
        LockLease earlierRelease = locks.other.lock(legacy).acquire();
        assertThat(registry.obtain(key).tryLock(1, TimeUnit.MILLISECONDS)).isFalse();
        earlierRelease.release();
        Lock elsewhere = new LatchkeyLockRegistry(locks.other, "keys").obtain(equal);

        registry.obtain(key).lock();
        assertThat(elsewhere.tryLock()).isFalse();
        assertThat(locks.isFree(legacy)).isFalse();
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
