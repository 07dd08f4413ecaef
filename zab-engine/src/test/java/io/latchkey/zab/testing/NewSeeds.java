package io.latchkey.zab.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Marks a long test whose parameter is a seed from {@link Seeds#forLongRun}. Each seed gets a new test instance, and a
 * failure reports the replay command. For thousands of cheap seeds, use {@link Seeds#check} instead.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@ParameterizedTest(name = "seed {0}")
@ArgumentsSource(NewSeeds.Extension.class)
@ExtendWith(NewSeeds.Extension.class)
public @interface NewSeeds {
    /** The number of seeds. */
    int value();

    /** Supplies the seeds, and adds the replay command to failures. */
    final class Extension implements ArgumentsProvider, InvocationInterceptor {
        @Override
        public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
            NewSeeds seeds = context.getRequiredTestMethod().getAnnotation(NewSeeds.class);
            return Seeds.forLongRun(seeds.value()).stream().mapToObj(Arguments::of);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
            try {
                invocation.proceed();
            } catch (Throwable e) {
                throw Seeds.failure(
                        call.getExecutable(), (Long) call.getArguments().get(0), e);
            }
        }
    }
}
