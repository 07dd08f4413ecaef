package io.latchkey.test.spring;

import io.latchkey.test.LatchkeyServer;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Connects the application context of a Spring test to an embedded {@link LatchkeyServer}. Use it together with
 * {@code @SpringBootTest} or a test slice such as {@code @WebMvcTest}.
 *
 * <p>The server starts before {@code spring.config.import} is processed, and stops after the application's beans. It is
 * a bean, so the test can inject it. Test classes that share a cached context also share the server, its data and its
 * injected faults. Classes whose annotations differ have separate contexts.
 *
 * <p>The starter is enabled, also in a test slice, and connects through the {@linkplain LatchkeyServer#link(String)
 * link} {@code application}. It ignores the configured servers, credentials, TLS settings and snapshot directory, and a
 * cipher key that is unavailable. The property {@code latchkey.servers} contains the embedded server's address.
 *
 * <p>The annotation applies to subclasses and {@code @Nested} classes, unless they declare their own. It can be used as
 * a meta-annotation.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
public @interface EmbeddedLatchkey {
    /**
     * The keys to publish before the application starts, each as {@code NAMESPACE/KEY=VALUE}, such as
     * {@code orders/pool.max-size=12}. A value can have several lines. An imported namespace may stay empty.
     */
    String[] keys() default {};

    /** The number of servers: 1 or 3. */
    int servers() default 1;
}
