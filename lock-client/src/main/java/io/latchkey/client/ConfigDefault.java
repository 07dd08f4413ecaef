package io.latchkey.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The default value of a record component whose key does not exist; see {@link ConfigView#bind}. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface ConfigDefault {
    /** The value in its published form, such as {@code 20}, {@code 250ms} or {@code a,b}. */
    String value();
}
