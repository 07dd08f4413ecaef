package io.latchkey.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.testing.faults.cluster.PlantedBug;
import io.latchkey.testing.faults.injection.Fault;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultsCommandTest {
    private final StringWriter output = new StringWriter();

    private int run(String... args) {
        PrintWriter writer = new PrintWriter(output, true);
        return new FaultsCommand(Repository.ROOT, writer, writer).execute(args);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --servers=4             | --servers must be 3 or 5, but is 4
            --seeds=0               | --seeds must be at least 1, but is 0
            --duration=601          | --duration must be from 1 to 600, but is 601
            --recovery-timeout=0    | --recovery-timeout must be at least 1, but is 0
            --faults=kill,flood     | but contains 'flood'
            --faults=               | but contains ''
            --distribution=nowhere  | --distribution must contain bin/latchkey
            --plant=typo            | --plant
            """)
    void an_invalid_option_is_a_usage_error(String option, String message) {
        assertThat(run(option)).isEqualTo(2);
        assertThat(output.toString()).startsWith("latchkey-faults: ").contains(message);
    }

    @Test
    void the_help_lists_every_fault_and_planted_bug() {
        assertThat(run("--help")).isZero();
        assertThat(output.toString())
                .contains(Stream.concat(Stream.of(Fault.values()), Stream.of(PlantedBug.values()))
                        .map(Object::toString)
                        .toList());
    }
}
