package io.latchkey.testing.e2e;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks tests that share one {@link Workstation}, so that the libraries are built only once. One class uses it at a
 * time, because Maven does not lock its local repository.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SharedWorkstation.Resolver.class)
@ResourceLock("workstation")
@interface SharedWorkstation {
    /** Provides the workstation as a parameter. JUnit closes it after the last test class. */
    final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Workstation.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(Namespace.create(Resolver.class))
                    .computeIfAbsent(Workstation.class, key -> create(), Workstation.class);
        }

        private static Workstation create() {
            try {
                return new Workstation(Files.createTempDirectory("workstation"));
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("cannot create the workstation", e);
            }
        }
    }
}
