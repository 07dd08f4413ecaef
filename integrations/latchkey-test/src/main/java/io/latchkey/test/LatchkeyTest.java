package io.latchkey.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Provides a {@link LatchkeyServer} to a JUnit test class. The server and its clients are injected as parameters:
 *
 * <pre>{@code
 * @LatchkeyTest
 * class NightlyJobTest {
 *     @Test
 *     void stops_when_the_lock_is_lost(LatchkeyServer server, LockClient worker) throws Exception {
 *         NightlyJob job = NightlyJob.start(worker);
 *         server.expireSession(worker);
 *         job.awaitStopped();
 *     }
 * }
 * }</pre>
 *
 * <p>See {@link LatchkeyExtension} for the supported parameters and their lifecycles.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(LatchkeyExtension.class)
public @interface LatchkeyTest {
    /** The number of servers: 1 or 3. */
    int servers() default 1;

    /** Whether each test has a new server. By default, all tests of the class share one server and its data. */
    boolean perMethod() default false;

    /** The session timeout of injected clients in milliseconds, from 100 ms to 1 hour. */
    long sessionTimeoutMillis() default 2_000;

    /** The action for clients that tests opened and left open. */
    Leaks leaks() default Leaks.REPORT;
}
