package io.latchkey.server.config.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BareScalarCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            YAML       | a: 1     | app.yaml          | true
            YAML       | a: 1     | a=2               | true
            YAML       | a: 1     | null              | true
            YAML       | - 1      | 2                 | true
            YAML       | a: 1     | ''                | false
            YAML       | a: 1     | ---               | false
            YAML       | a: 1     | {}                | false
            YAML       | one      | two               | false
            JSON       | {"a": 1} | null              | false
            JSON       | 20       | 30                | false
            PROPERTIES | a=1      | ./app.properties  | true
            PROPERTIES | a=1      | my app.properties | true
            PROPERTIES | a=1      | a=                | false
            PROPERTIES | a 1      | a 2               | false
            PROPERTIES | a=1      | {cipher}abc       | false
            TEXT       | a: 1     | b                 | false
            """)
    void scalar_must_not_replace_properties(ValueFormat format, String live, String value, boolean rejected) {
        assertThat(BareScalarCheck.fault(format, live.getBytes(UTF_8), value.getBytes(UTF_8)) != null)
                .isEqualTo(rejected);
    }
}
