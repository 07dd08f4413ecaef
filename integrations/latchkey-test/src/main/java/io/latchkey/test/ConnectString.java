package io.latchkey.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Injects the connect string of the test server into a {@code String} parameter. */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ConnectString {
    /** The name of the {@link LatchkeyServer#link(String) link} to connect through. Default: the shared link. */
    String value() default LatchkeyServer.SHARED_LINK;
}
