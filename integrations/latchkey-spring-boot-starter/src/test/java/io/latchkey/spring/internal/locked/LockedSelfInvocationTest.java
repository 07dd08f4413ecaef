package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.spring.LockFixture;
import io.latchkey.spring.Locked;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Lazy;

/** Calls that bypass the proxy of a bean. */
@SuppressWarnings({"UnusedMethod", "ClassCanBeStatic"})
class LockedSelfInvocationTest {
    static class Orders {
        @Locked("orders/#{#id}")
        public void ship(long id) {}

        public void describe() {}
    }

    static class Direct extends Orders {
        public void all(double weight, long count) {
            for (long id = 0; id < count << 1; id++) {
                try {
                    describe();
                } catch (RuntimeException e) {
                    ship(weight > 1 ? id : -id);
                }
            }
        }
    }

    static class InLambda extends Orders {
        public void all(List<Long> ids) {
            ids.forEach(id -> ship(id + 1));
        }
    }

    static class ByReference extends Orders {
        final LongConsumer shipper = this::ship;
    }

    static class InInnerClass extends Orders {
        class Batch {
            Runnable task() {
                return new Runnable() {
                    @Override
                    public void run() {
                        ship(1);
                    }
                };
            }
        }

        public Object batch() {
            return new Batch();
        }
    }

    interface Template {
        void ship(long id);

        default void all() {
            ship(1);
        }
    }

    static class InInterface extends Orders implements Template {}

    abstract static class Handler<T> {
        public void all(T item) {
            handle(item);
        }

        protected abstract void handle(T item);
    }

    static class InSuperclass extends Handler<String> {
        @Locked("a")
        @Override
        protected void handle(String item) {}
    }

    static class WhileInitializing extends Orders {
        @Autowired
        private void initialize() {
            warmUp(this);
        }

        private static void warmUp(Orders orders) {
            orders.ship(1);
        }
    }

    record Helper(Orders orders) {}

    static class ThroughHelper extends Orders {
        private final Helper helper = new Helper(this);

        public void all() {
            helper.orders().ship(1);
        }
    }

    static class SometimesWithoutProxy extends Orders {
        public void all(@Nullable Orders proxy) {
            (proxy == null ? this : proxy).ship(1);
        }
    }

    static class AsTask implements Runnable {
        public void start(Executor executor) {
            executor.execute(this);
        }

        @Locked("a")
        @Override
        public void run() {}
    }

    static class UnderAnotherKey extends Orders {
        @Locked("orders/#{#id}")
        public void withNext(long id) {
            ship(id + 1);
        }
    }

    static class AfterTheLock extends Orders {
        @Locked("orders/#{#id}")
        public void later(long id, Executor executor) {
            executor.execute(() -> ship(id));
        }
    }

    static class ThroughSuper extends Orders {
        public void all() {
            super.ship(1);
        }
    }

    private static Set<String> find(Class<?> bean) {
        return SelfInvocations.find(bean, new LockedMethods(new DefaultListableBeanFactory()), _ -> false);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Direct.class,
                InLambda.class,
                ByReference.class,
                InInnerClass.class,
                InInterface.class,
                InSuperclass.class,
                WhileInitializing.class,
                ThroughHelper.class,
                SometimesWithoutProxy.class,
                AsTask.class,
                UnderAnotherKey.class,
                AfterTheLock.class,
                ThroughSuper.class
            })
    void call_that_would_run_without_the_lock_is_found(Class<?> bean) {
        assertThat(find(bean)).singleElement().asString().contains("bypasses the proxy");
    }

    static class Safe extends Orders implements Consumer<String> {
        private final Safe self;
        private final Helper helper = new Helper(this);

        Safe(@Lazy Safe self) {
            this.self = self;
        }

        public void throughProxy(List<Long> ids, ApplicationEventPublisher events) {
            describe();
            helper.orders().describe();
            events.publishEvent(new PayloadApplicationEvent<>(this, ids));
            ids.forEach(id -> self.ship(id));
            ids.forEach(self::ship);
        }

        @Locked("orders/#{#order}")
        public void underTheSameLock(String note, long order) {
            shipNow(order);
        }

        private void shipNow(long id) {
            ship(id);
        }

        @Override
        public void ship(long id) {
            super.ship(id);
        }

        /** Runs on the proxy, which cannot delegate it. */
        final void template() {
            ship(1);
        }

        @Locked("a")
        @Override
        public void accept(String bridged) {}
    }

    @Test
    void startup_fails_only_if_a_call_would_run_without_the_lock() {
        try (LockFixture locks = new LockFixture()) {
            assertThatThrownBy(() -> locks.context(Map.of(), Direct.class))
                    .hasMessageContainingAll("@Locked cannot protect Orders.ship", "Direct.all", "@Lazy");
            locks.context(Map.of(), Safe.class).close();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {BigDecimal.class, ConcurrentHashMap.class, DefaultListableBeanFactory.class})
    void large_classes_with_many_kinds_of_instructions_can_be_analyzed(Class<?> type) {
        assertThat(find(type)).isEmpty();
    }
}
