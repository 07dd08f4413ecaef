package io.latchkey.spring.internal.locked;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.Disposable;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Keeps the lock of a cancelled suspending function or flow until its coroutine has ended. Spring presents the
 * coroutine as a publisher, which sends no signal after a cancellation, although a blocking call or a {@code finally}
 * block can still run. Thread-safe.
 */
final class CoroutineHold {
    /** The operators that Spring applies to a suspending function that returns a flow. */
    private static final List<String> SUSPENDING_FLOW =
            List.of("source(MonoCreate)", "filter", "onErrorResume", "flatMapMany");

    private final HeldLock share;
    private final @Nullable CoroutineHold caller;
    private final Set<Object> jobs = ConcurrentHashMap.newKeySet();

    /** Whether the coroutine can still start unobserved, despite a concurrent cancellation. */
    private volatile boolean starting = true;

    private volatile boolean cancelled;

    /** @param share released by the result of {@link #around} */
    CoroutineHold(HeldLock share, ContextView context) {
        this.share = share;
        this.caller = context.getOrDefault(CoroutineHold.class, null);
    }

    /** Returns an invocation that reports the coroutine in which Spring runs a suspending function. */
    ProxyMethodInvocation observe(ProxyMethodInvocation call) {
        if (!KotlinDetector.isSuspendingFunction(call.getMethod())) {
            return call;
        }
        Object[] arguments = call.getArguments().clone();
        int last = arguments.length - 1;
        arguments[last] = KotlinJobs.observe(arguments[last], job -> {
            // Each call through a Spring proxy has such a job. Others are its children, or are detached on purpose.
            if (job instanceof Disposable) {
                add(job);
            }
        });
        return (ProxyMethodInvocation) call.invocableClone(arguments);
    }

    /** Adapts a flow, and reports the coroutine that collects it to the subscriber's hold. */
    static Flux<Object> collect(Object flow) {
        ReactiveAdapter adapter = Objects.requireNonNull(
                ReactiveAdapterRegistry.getSharedInstance().getAdapter(flow.getClass()));
        return Flux.deferContextual(context -> {
            CoroutineHold hold = context.getOrDefault(CoroutineHold.class, null);
            return adapter.toPublisher(
                    KotlinJobs.replaceNulls(hold == null ? flow : KotlinJobs.onCollect(flow, hold::add)));
        });
    }

    /**
     * Spring adapts the flow of a suspending function before any advice sees it, so this replaces that last operator. The
     * proxy then adapts it back, and would take a null for the end of the flow.
     */
    static Flux<Object> collectResult(Flux<Object> suspendingCall) {
        Scannable operators = Scannable.from(suspendingCall);
        Flux<Object> elements = operators.steps().toList().equals(SUSPENDING_FLOW)
                        && operators.scanUnsafe(Scannable.Attr.PARENT) instanceof Mono<?> flow
                ? flow.flatMapMany(CoroutineHold::collect)
                : suspendingCall;
        return elements.doOnNext(element -> {
            if (KotlinJobs.isNull(element)) {
                throw new IllegalStateException("a Spring proxy cannot pass null in the Flow of a suspending function;"
                        + " remove suspend from the @Locked function");
            }
        });
    }

    /** Returns the work for one subscription. */
    Flux<Object> around(Flux<Object> work) {
        Flux<Object> observed = work.doOnTerminate(share::close)
                .doFinally(signal -> {
                    cancelled = true;
                    releaseIfEnded();
                })
                .contextWrite(context -> context.put(CoroutineHold.class, this));
        return Flux.from(subscriber -> {
            try {
                observed.subscribe(subscriber);
            } finally {
                starting = false;
                releaseIfEnded();
            }
        });
    }

    private void add(Object job) {
        if (!jobs.add(job)) {
            return;
        }
        starting = false;
        if (caller != null) {
            caller.add(job);
        }
        KotlinJobs.onCompletion(job, () -> {
            jobs.remove(job);
            releaseIfEnded();
        });
    }

    private void releaseIfEnded() {
        if (cancelled && !starting && jobs.isEmpty()) {
            share.close();
        }
    }
}
