package io.latchkey.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean method under a distributed lock.
 *
 * <pre>{@code
 * @Locked("orders/#{#id}")
 * public void ship(long id) { ... }
 *
 * @Scheduled(cron = "0 0 3 * * *")
 * @Locked(value = "nightly-report", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP, minHold = "30s")
 * public void report() { ... }
 * }</pre>
 *
 * <p>The lock is held until the method returns and the transaction in which it runs, its own or its caller's,
 * completes. For a method that returns {@code CompletionStage}, {@code CompletableFuture}, {@code Mono}, {@code Flux}
 * or {@code Publisher}, it is held until the result completes or is cancelled, although cancelled work may still be
 * running. For a Kotlin suspending function or {@code Flow}, it is held until the coroutine has ended, also after a
 * cancellation. Nested {@code @Locked} methods and {@link io.latchkey.client.DLock#asLock} views with the same lock
 * name are reentrant.
 *
 * <p>By default, {@code @Async}, security, retry and caching apply outside the lock, and the method's transaction inside
 * it. Set {@code latchkey.locked.order} to use an explicit advice order instead.
 *
 * <p>Annotated methods are validated at startup, which fails if one would run without its lock: for example a private,
 * static or final method, or one that returns another deferred type. Set {@code latchkey.locked.validation=warn} to log
 * a warning instead. As with all proxy-based annotations, a call from the bean to itself bypasses the lock; startup logs a warning for the direct calls that it finds.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Locked {

    /** The action when another holder still has the lock after {@link Locked#waitAtMost}. */
    enum IfHeld {
        /** Fails with {@link LockHeldException}. */
        FAIL,
        /** Skips the method. The result is null or an empty {@code Optional}, a stage with that value, or an empty publisher. */
        SKIP
    }

    /** The action when the lock is lost while the method runs, in which case another client may hold it. */
    enum IfLost {
        /** Logs a warning and returns the method's result. */
        WARN,
        /**
         * Fails with {@link io.latchkey.client.LeaseLostException} when the method finishes, and rolls back a
         * transaction that would commit after the loss is known.
         */
        FAIL,
        /** Like {@link #FAIL}, and immediately interrupts the method's thread or cancels its asynchronous result. */
        INTERRUPT
    }

    /**
     * The lock name. {@code ${...}} is a property placeholder, resolved once at startup. {@code #{...}} is a SpEL
     * expression, evaluated for each call, in which {@code #id} is the parameter {@code id} and {@code @name} is a
     * bean. Its value must not be null and must have a stable text form.
     */
    String value();

    /**
     * The maximum time to wait for the lock, such as {@code 500ms}, {@code 5s} or {@code 0s}; a plain number is in
     * milliseconds. Supports placeholders and expressions like {@link #value}. By default the call waits indefinitely,
     * also through outages and for the first connection. If no server responds when the wait elapses, the call retries
     * for {@code latchkey.request-timeout} instead of treating the lock as held. Once an outage has lasted that long,
     * calls that skip, or that wait no longer than that timeout, fail immediately. Shutdown ends every wait.
     */
    String waitAtMost() default "";

    /**
     * The {@link io.latchkey.client.AcquireOptions#withMinHold minimum hold}, with a unit, such as {@code 30s}. The
     * lock stays unavailable this long after its grant, even if the method returns or the instance crashes. For a
     * scheduled job, it must exceed the difference between the instances' start times and be shorter than the period. A
     * call that reenters a lock keeps the minimum hold of the outer call. Default: none.
     */
    String minHold() default "";

    /** The action when the wait elapses. */
    IfHeld ifHeld() default IfHeld.FAIL;

    /** The action when the lock is lost while the method runs. */
    IfLost ifLost() default IfLost.WARN;
}
