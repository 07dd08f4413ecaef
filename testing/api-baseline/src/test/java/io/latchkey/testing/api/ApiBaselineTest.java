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
    void added_api_and_removed_requirements_pass_the_check() {
        ApiBaseline.check("cups", List.of("cup", "cup handle", "cup lid", "pot", "pot needs stove"));
    }

    @Test
    void removed_api_and_new_requirements_are_reported() {
        assertThatThrownBy(() -> ApiBaseline.check("cups", List.of("cup", "cup needs tea", "cup needs sugar")))
                .isInstanceOf(AssertionError.class)
                .hasMessage("""

                        Released API was removed:
                          cup handle

                        Released API has new requirements:
                          cup needs sugar
                        If this is intended, replace the baseline with target/released/cups.txt, and add any upgrade \
                        step to the changelog.""");
    }

    /** A fixture with one member of each kind. */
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

    /** A record with a constructor that differs from its components. */
    public record Order(int count, List<String> items) {
        public Order(int count) {
            this(count, List.of());
        }
    }

    /** An annotation with one required and one optional element. */
    public @interface Mark {
        String name();

        int count() default 1;
    }

    @Test
    void public_api_lists_each_type_member_and_requirement() {
        String prefix = "io.latchkey.testing.api.ApiBaselineTest$";
        assertThat(PublicApi.of(Path.of("target/test-classes"), "io.latchkey.testing.api"))
                .contains(
                        prefix + "Offer<T extends Number> is of kind interface",
                        prefix + "Offer is a java.io.Closeable",
                        prefix + "Offer#LIMIT: int",
                        prefix + "Offer#take(Class, String[]): List",
                        prefix
                                + "Offer#take(Class<? super T>, String...): List<T> throws java.io.IOException, InterruptedException",
                        prefix + "Offer needs take(Class, String[])",
                        prefix + "Offer#close(): void",
                        prefix + "Base is of kind class",
                        prefix + "Base may be extended",
                        prefix + "Base#new(List<String>)",
                        prefix + "Base#help(): void",
                        prefix + "Order has components (int, List<String>)",
                        prefix + "Mark needs name()",
                        prefix + "Mark#count may be left out")
                .doesNotContain(
                        prefix + "Offer needs close()", prefix + "Mark needs count()", prefix + "Base#hidden(): void");
    }
}
