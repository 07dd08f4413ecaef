package io.latchkey.spring.internal.election;

import io.latchkey.spring.Elected;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Ties the asynchronous result of an {@link Elected} listener to its term. Spring would only log its failure. */
public final class ElectedListenerFactory implements EventListenerFactory, Ordered {
    private static final boolean REACTOR_PRESENT =
            ClassUtils.isPresent("reactor.core.publisher.Flux", ElectedListenerFactory.class.getClassLoader());

    /** Precedes only Spring's default factory. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE - 1;
    }

    @Override
    public boolean supportsMethod(Method method) {
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        return List.of(method.getParameterTypes()).contains(Elected.class)
                || (listener != null && List.of(listener.classes()).contains(Elected.class));
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
        return new Listener(beanName, type, method);
    }

    private static final class Listener extends ApplicationListenerMethodAdapter {
        /** Spring passes no event to {@link #handleResult}. */
        private static final ScopedValue<ApplicationTerm> TERM = ScopedValue.newInstance();

        Listener(String beanName, Class<?> type, Method method) {
            super(beanName, type, method);
        }

        @Override
        public void processEvent(ApplicationEvent event) {
            if (event instanceof PayloadApplicationEvent<?> wrapper
                    && wrapper.getPayload() instanceof Elected elected
                    && elected.leadership() instanceof ApplicationTerm term) {
                ScopedValue.where(TERM, term).run(() -> super.processEvent(event));
            } else {
                super.processEvent(event);
            }
        }

        @Override
        protected void handleResult(Object result) {
            super.handleResult(TERM.isBound() ? within(TERM.get(), result) : result);
        }

        private static Object within(ApplicationTerm term, Object result) {
            if (result instanceof CompletionStage<?> stage) {
                return stage.whenComplete((_, failure) -> {
                    if (failure != null) {
                        term.fail();
                    }
                });
            }
            return REACTOR_PRESENT ? Reactive.within(term, result) : result;
        }
    }

    /** Loaded only if Reactor is present. */
    private static final class Reactive {
        private Reactive() {}

        static Object within(ApplicationTerm term, Object result) {
            ReactiveAdapter adapter =
                    ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass());
            if (adapter == null) {
                return result;
            }
            CompletableFuture<Boolean> ended = new CompletableFuture<>();
            term.onLost(_ -> ended.complete(true), Thread::startVirtualThread);
            return Flux.from(adapter.toPublisher(result))
                    .doOnError(_ -> term.fail())
                    .takeUntilOther(Mono.fromFuture(ended));
        }
    }
}
