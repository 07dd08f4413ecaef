package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockLease;
import io.latchkey.spring.CurrentLock;
import io.latchkey.spring.LockFixture;
import io.latchkey.spring.Locked;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/** Runs with Spring's JDBC transactions and H2, which only this test's Surefire executions have on the class path. */
@Tag("e2e")
class LockedTransactionTest {
    private static ConfigurableApplicationContext context;
    private static Stock stock;
    private static TransactionTemplate transaction;
    private static LockFixture locks;

    @BeforeAll
    static void start() {
        locks = new LockFixture();
        context = SpringApplication.run(
                new Class<?>[] {Setup.class, Stock.class},
                new String[] {"--latchkey.servers=" + locks.server.connectString("app")});
        stock = context.getBean(Stock.class);
        transaction = context.getBean(TransactionTemplate.class);
        execute("create table stock (booked int); insert into stock values (0)");
    }

    @AfterAll
    static void stop() {
        context.close();
        locks.close();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Setup {}

    static class Stock {
        @Locked("stock")
        @Transactional
        public void book() {
            execute("update stock set booked = " + (booked() + 1));
        }

        @Locked("stock")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void separately(Runnable body) {
            body.run();
        }

        @Locked("stock")
        @Transactional
        public void strictTransaction(Runnable body) {
            body.run();
        }

        @Transactional
        @Locked("stock")
        public void inOtherOrder(Runnable body) {
            body.run();
        }

        @Transactional
        @Locked(value = "stock", ifLost = Locked.IfLost.WARN)
        public void lenient(Runnable body) {
            body.run();
        }

        @Locked("stock")
        public void strict(Runnable body) {
            body.run();
        }
    }

    private static void execute(String sql) {
        Object jdbc = context.getBean("jdbcTemplate");
        ReflectionUtils.invokeMethod(ReflectionUtils.findMethod(jdbc.getClass(), "execute", String.class), jdbc, sql);
    }

    private static int booked() {
        Object jdbc = context.getBean("jdbcTemplate");
        Method query = ReflectionUtils.findMethod(jdbc.getClass(), "queryForObject", String.class, Class.class);
        return (Integer) ReflectionUtils.invokeMethod(query, jdbc, "select booked from stock", Integer.class);
    }

    private static LockLease currentLease() {
        return context.getBean(CurrentLock.class).lease();
    }

    private static void bookAndLoseTheLock() {
        execute("update stock set booked = 1");
        locks.lose(currentLease());
    }

    @BeforeEach
    void reset() {
        execute("update stock set booked = 0");
    }

    @Test
    void the_lock_is_held_until_the_callers_transaction_commits_or_rolls_back() {
        for (boolean rollBack : List.of(true, false)) {
            transaction.executeWithoutResult(status -> {
                stock.book();
                stock.book();
                stock.separately(() -> assertThat(booked()).isZero());
                assertThat(locks.isFree("stock")).isFalse();
                if (rollBack) {
                    status.setRollbackOnly();
                }
            });
            assertThat(locks.isFree("stock")).isTrue();
        }
        assertThat(booked()).isEqualTo(2);
    }

    @Test
    void concurrent_outer_transactions_lose_no_update() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        Callable<Object> order = Executors.callable(() -> transaction.executeWithoutResult(status -> stock.book()));
        for (Future<Object> each : threads.invokeAll(Collections.nCopies(40, order))) {
            each.get();
        }
        threads.shutdown();
        assertThat(booked()).isEqualTo(40);
    }

    @Test
    void method_in_a_new_transaction_releases_the_lock_when_that_transaction_completes() {
        transaction.executeWithoutResult(status -> {
            stock.separately(() -> assertThat(locks.isFree("stock")).isFalse());
            assertThat(locks.isFree("stock")).isTrue();
        });
    }

    @Test
    void lock_loss_rolls_back_the_methods_own_transaction() {
        assertThatThrownBy(() -> stock.strictTransaction(LockedTransactionTest::bookAndLoseTheLock))
                .isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(() -> stock.inOtherOrder(LockedTransactionTest::bookAndLoseTheLock))
                .isInstanceOf(LeaseLostException.class);
        assertThat(booked()).isZero();
    }

    @Test
    void lock_loss_in_a_callback_before_the_commit_rolls_back() {
        TransactionSynchronization callback = new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                bookAndLoseTheLock();
            }
        };
        assertThatThrownBy(() -> stock.strictTransaction(
                        () -> TransactionSynchronizationManager.registerSynchronization(callback)))
                .isInstanceOf(LeaseLostException.class);
        assertThat(booked()).isZero();
    }

    @Test
    void lock_loss_rolls_back_a_transaction_that_starts_inside_the_method() {
        assertThatThrownBy(() -> stock.strict(() -> transaction.executeWithoutResult(status -> bookAndLoseTheLock())))
                .isInstanceOf(LeaseLostException.class);
        assertThat(booked()).isZero();
    }

    @Test
    void lock_loss_after_the_method_returns_rolls_back_the_callers_transaction() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    List<LockLease> leases = new ArrayList<>();
                    stock.strict(() -> leases.add(currentLease()));
                    execute("update stock set booked = 1");
                    locks.lose(leases.get(0));
                }))
                .isInstanceOf(LeaseLostException.class);
        assertThat(booked()).isZero();
    }

    @Test
    void lock_loss_does_not_roll_back_if_the_method_asks_for_a_warning() {
        stock.lenient(LockedTransactionTest::bookAndLoseTheLock);
        assertThat(booked()).isEqualTo(1);
    }
}
