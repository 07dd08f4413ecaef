package io.latchkey.testing.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

public class ApiBaselineTest {
    @Test
    void things_may_be_added_and_needs_may_go() {
        ApiBaseline.check("cups", List.of("cup", "cup handle", "cup lid", "pot", "pot needs stove"));
    }

    @Test
    void what_is_gone_or_needs_more_is_named() {
        assertThatThrownBy(() -> ApiBaseline.check("cups", List.of("cup", "cup needs tea", "cup needs sugar")))
                .isInstanceOf(AssertionError.class)
                .hasMessage("""

                        Released API was removed. Restore it and mark it as deprecated:
                          cup handle

                        Released API has new requirements. Make them optional:
                          cup needs sugar
                        """);
    }

    /** Something with one of each. */
    public interface Offer<T extends Number> extends Closeable {
        int LIMIT = 1;

        List<T> take(Class<? super T> type, String... names) throws IOException, InterruptedException;

        @Override
        default void close() {}
    }

    public static class Base {
        protected Base(List<String> words) {}

        protected final void help() {}

        void hidden() {}
    }

    /** An option and what has to be given. */
    public @interface Mark {
        String name();

        int count() default 1;
    }

    @Test
    void each_thing_that_a_program_can_rely_on_has_a_line() {
        String at = "io.latchkey.testing.api.ApiBaselineTest$";
        assertThat(PublicApi.of(Path.of("target/test-classes"), "io.latchkey.testing.api"))
                .contains(
                        at + "Offer<T extends Number> is of kind interface",
                        at + "Offer is a java.io.Closeable",
                        at + "Offer#LIMIT: int",
                        at + "Offer#take(Class, String[]): List",
                        at
                                + "Offer#take(Class<? super T>, String...): List<T> throws java.io.IOException, InterruptedException",
                        at + "Offer needs take(Class, String[])",
                        at + "Offer#close(): void",
                        at + "Base is of kind class",
                        at + "Base may be extended",
                        at + "Base#new(List<String>)",
                        at + "Base#help(): void",
                        at + "Mark needs name()",
                        at + "Mark#count may be left out")
                .doesNotContain(at + "Offer needs close()", at + "Mark needs count()", at + "Base#hidden(): void");
    }
}
