package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.Application;
import com.example.Shipping;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.spring.CurrentLock;
import io.latchkey.spring.LockHeldException;
import io.latchkey.spring.Locked;
import io.latchkey.test.LatchkeyServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import reactor.core.publisher.Mono;

class LockedTest {
    /**
     * Wraps methods as Spring's transaction advice does, and records the number of lock holders before and after each
     * call.
     */
    @Configuration(proxyBeanMethods = false)
    static class Transactions {
        private static final List<Integer> HOLDERS = new CopyOnWriteArrayList<>();

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor transactions() {
            MethodInterceptor transaction = call -> {
                HOLDERS.add(holders());
                Object result = call.proceed();
                HOLDERS.add(holders());
                return result;
            };
            return new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, Locked.class, true), transaction);
        }

        private static int holders() throws InterruptedException {
            return context.getBean(LockClient.class).lock("orders/5").inspect().size();
        }
    }

    static class Job {
        @Locked(value = "job", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP, minHold = "${job.min-hold:1h}")
        public Optional<String> run() {
            return Optional.of("ran");
        }

        @Locked(value = "reactive-job", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP, minHold = "#{#hours}h")
        public Mono<String> runReactively(int hours) {
            return Mono.just("ran");
        }
    }

    private static LatchkeyServer server;
    private static ConfigurableApplicationContext context;
    private static Shipping shipping;

    @BeforeAll
    static void start() {
        server = LatchkeyServer.started();
        context = SpringApplication.run(
                new Class<?>[] {Application.class, Transactions.class, Job.class},
                new String[] {"--latchkey.servers=" + server.connectString("app")});
        shipping = context.getBean(Shipping.class);
    }

    @AfterAll
    static void stop() {
        context.close();
        server.close();
    }

    @Test
    void call_fails_or_is_skipped_if_another_client_holds_the_lock() throws Exception {
        LockClient other = server.lockClient("other");
        try (LockLease lease = other.lock("orders/1").acquire()) {
            lease.ensureValid();
            assertThatThrownBy(() -> shipping.shipNow(1))
                    .isInstanceOf(LockHeldException.class)
                    .hasMessageContainingAll("orders/1", "Shipping.shipNow", "the holder is '", "fencing token");
            assertThat(shipping.shipIfFree(1)).isNull();
            assertThat(shipping.shipIfFree(2)).isEqualTo("shipped 2");
        }
    }

    /** Otherwise all instances would skip the job during a leader election. */
    @Test
    void job_is_not_skipped_during_a_short_outage() throws Exception {
        server.link("app").partition();
        CompletableFuture<String> soon =
                CompletableFuture.supplyAsync(() -> shipping.shipSoon(11), task -> new Thread(task).start());
        CompletableFuture<String> immediate =
                CompletableFuture.supplyAsync(() -> shipping.shipIfFree(12), task -> new Thread(task).start());
        LockClient client = context.getBean(LockClient.class);
        assertThatThrownBy(() -> client.lock("other").tryAcquire(Duration.ofSeconds(1))) // longer than the job waits
                .isInstanceOf(LockUnavailableException.class);
        server.heal();
        assertThat(soon.get(2, TimeUnit.MINUTES)).isEqualTo("shipped 11");
        assertThat(immediate.get(2, TimeUnit.MINUTES)).isEqualTo("shipped 12");
    }

    @Test
    void nested_call_with_the_same_lock_is_reentrant() throws Exception {
        assertThat(shipping.<String>ship(3, () -> shipping.shipNow(3))).isEqualTo("shipped 3");
        assertThat(context.getBean(LockClient.class).lock("orders/3").inspect().queue())
                .isEmpty();
    }

    @Test
    void another_client_can_lock_as_soon_as_the_method_returns() throws Exception {
        LockClient other = server.lockClient("successor");
        for (int i = 0; i < 30; i++) {
            shipping.shipNow(4);
            other.lock("orders/4").tryAcquire().orElseThrow().release();
        }
    }

    @Test
    void transaction_advice_runs_inside_the_lock() {
        Transactions.HOLDERS.clear();
        shipping.shipNow(5);
        assertThat(Transactions.HOLDERS).containsExactly(1, 1);
    }

    @Test
    void null_expression_in_the_lock_name_is_rejected() {
        assertThatThrownBy(() -> shipping.shipNow(null))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("#{#id} is null");
    }

    @Test
    void skip_mode_is_rejected_for_a_primitive_return_type() {
        assertThatThrownBy(() -> shipping.count()).hasMessageContainingAll("SKIP", "Shipping.count", "int");
    }

    @Test
    void current_lock_returns_the_fencing_token_of_the_innermost_lock() throws Exception {
        CurrentLock current = context.getBean(CurrentLock.class);
        FencingToken first = shipping.ship(6, current::token);
        assertThat(first.lock()).isEqualTo("orders/6");
        assertThat(shipping.<Boolean>ship(
                        6, () -> shipping.ship(7, current::token).equals(current.token())))
                .as("the innermost lock takes precedence")
                .isFalse();
        assertThat(shipping.ship(6, current::token)).isGreaterThan(first);
        assertThatThrownBy(current::token).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void lock_loss_fails_or_interrupts_the_method_depending_on_the_loss_policy() {
        Callable<Object> loses = () -> {
            LockLease lease = context.getBean(CurrentLock.class).lease();
            server.expireSession(server.link("app").sessionId().orElseThrow());
            return lease.lost().toCompletableFuture().get(2, TimeUnit.MINUTES);
        };
        Callable<Object> works = () -> {
            loses.call();
            return new CountDownLatch(1).await(2, TimeUnit.MINUTES);
        };
        assertThatThrownBy(() -> shipping.shipOrFail(8, loses))
                .isInstanceOf(LeaseLostException.class)
                .hasMessageContainingAll("orders/8", "Shipping.shipOrFail");
        assertThatThrownBy(() -> shipping.shipOrStop(9, works)).isInstanceOf(LeaseLostException.class);
        assertThat(Thread.interrupted())
                .as("the interrupt is cleared after the method")
                .isFalse();
    }

    @Test
    void job_runs_once_during_its_minimum_hold() {
        Job job = context.getBean(Job.class);
        assertThat(job.run()).isPresent();
        assertThat(job.run()).isEmpty();
        assertThat(job.runReactively(1).blockOptional()).isPresent();
        assertThat(job.runReactively(1).blockOptional()).isEmpty();
    }
}
