package io.latchkey.server.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Locates a record in openapi.yaml, against which a test checks it and the records that it contains. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Message {
    /** The IDs of the operations that have this request body. */
    String[] request() default {};

    /** The IDs of the operations that have this successful response. */
    String[] response() default {};

    /** The name of the schema, for events and other messages that are not the body of one operation. */
    String[] schema() default {};

    /** Whether a request may have unknown fields. Otherwise they are rejected, so that a misspelled one is noticed. */
    boolean ignoresUnknown() default false;
}
