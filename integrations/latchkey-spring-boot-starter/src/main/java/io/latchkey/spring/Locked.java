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
 * @Locked("nightly-report")
 * public void report() { ... }
 * }</pre>
 *
 * <p>The lock is held until the method returns and the transaction in which it runs, its own or its caller's,
 * completes. For a method that returns {@code CompletionStage}, {@code CompletableFuture}, {@code Mono}, {@code Flux}
 * or {@code Publisher}, a Kotlin suspending function or {@code Flow}, it is held until the work has ended, even if the
 * caller cancels it. Nested {@code @Locked} methods and {@link io.latchkey.client.DLock#asLock} views with the same lock
 * name are reentrant.
 *
 * <p>With {@code @Scheduled}, one instance runs the method for each trigger time or period, and the others skip it.
 *
 * <p>By default, {@code @Async}, security, retry and caching apply outside the lock, and the method's transaction inside
 * it. Set {@code latchkey.locked.order} to use an explicit advice order instead.
 *
 * <p>Annotated methods are validated at startup, which fails if one would run without its lock: for example a private,
 * static or final method, one that returns another deferred type, or one that its bean calls on {@code this}. Set {@code
 * latchkey.locked.validation=warn} to log a warning instead.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Locked {

    /** The action when another holder still has the lock after {@link Locked#waitAtMost}. */
    enum IfHeld {
        /** Fails with {@link LockHeldException}. */
        FAIL,
        /** Skips the method, without waiting unless {@link Locked#waitAtMost} is set. The result is null or an empty {@code Optional}, a stage with that value, or an empty publisher. */
        SKIP
    }

    /** The action when the lock is lost while the method runs, in which case another client may hold it. */
    enum IfLost {
        /** Logs a warning, commits transactions and returns the method's result. For locks that only avoid duplicate work. */
        WARN,
        /**
         * Fails with {@link io.latchkey.client.LeaseLostException} when the method finishes, and rolls back a
         * transaction that would commit after the loss is known. A reactive result or coroutine is cancelled.
         */
        FAIL,
        /** Like {@link #FAIL}, and immediately interrupts the method's thread or cancels its future. */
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
     * lock stays unavailable this long after its grant, even if the method returns or the instance crashes. A call
     * that reenters a lock keeps the minimum hold of the outer call. Default: none. A scheduled job needs none to run
     * once; an explicit {@code 0s} makes every instance run it, one at a time.
     */
    String minHold() default "";

    /** The action when the wait elapses. */
    IfHeld ifHeld() default IfHeld.FAIL;

    /** The action when the lock is lost while the method runs. */
    IfLost ifLost() default IfLost.FAIL;
}
