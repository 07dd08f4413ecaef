package io.latchkey.compat.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.testing.Allocation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PropertyFileParserTest {
    private static List<PropertyDocument> read(String text) throws MalformedFileException {
        return PropertyFileParser.read("application.properties", text.getBytes(UTF_8));
    }

    @Test
    void many_documents_are_merged_at_linear_cost() throws Exception {
        List<PropertyDocument> documents = read(IntStream.range(0, 2_000)
                .mapToObj(i -> "p" + i + "=1\n#---\n")
                .collect(Collectors.joining("", "list[]=a,b\n#---\n", "list[0]=c")));

        assertThat(PropertyDocument.merged(documents))
                .hasSize(2_001)
                .containsEntry("list[0]", "c")
                .doesNotContainKey("list[1]");
        assertThat(Allocation.of(() -> PropertyDocument.merged(documents))).isLessThan(5_000_000);
    }

    /** With quadratic cost, this takes minutes. */
    @Test
    @Timeout(30)
    void profile_expression_of_mostly_spaces_is_rejected() {
        assertThatThrownBy(() -> read("spring.config.activate.on-profile=a" + " ".repeat(900_000) + "b"))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageContaining("1000 characters");
    }
}
