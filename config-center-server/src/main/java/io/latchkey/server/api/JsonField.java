package io.latchkey.server.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Adjusts the JSON form of a record component. By default it is required, or absent if it is nullable and null. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface JsonField {
    /** The name in JSON, if Java does not allow it. */
    String name() default "";

    /** Writes null instead of omitting the field, and accepts null in a request. */
    boolean writeNull() default false;

    /** Omits false, 0 and an empty string, list or map, and reads an absent field as that value. */
    boolean omitEmpty() default false;

    /**
     * Merges the fields of this record into its parent. If nullable, it is null when all of them are absent. For a sealed
     * interface, the fields that are present select the record.
     */
    boolean inline() default false;

    /** Marks the list that continues on the next page. */
    boolean paged() default false;

    /** Allows a required string in a request to be empty. */
    boolean mayBeEmpty() default false;

    /** The lower bound for the integers of this field in a request. */
    long min() default Long.MIN_VALUE;

    /** The upper bound for the integers of this field in a request. */
    long max() default Long.MAX_VALUE;
}
