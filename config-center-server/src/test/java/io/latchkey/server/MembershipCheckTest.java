package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipCheckTest {
    /** Each digit is the weight of one server. */
    @ParameterizedTest
    @CsvSource({
        "111, 111, true",
        "111, 0111, true",
        "111, 11111, true",
        "111, 110, true",
        "10, 1, true",
        "111, 001, false",
        "11, 1, false",
        "11111, 111, false",
        "111, 311, false",
        "1110, 1101, false"
    })
    void settings_must_not_allow_a_new_quorum(String recorded, String settings, boolean safe) {
        assertThat(MembershipCheck.preservesQuorums(weights(recorded), weights(settings)))
                .isEqualTo(safe);
    }

    private static Map<Integer, Integer> weights(String digits) {
        return IntStream.range(0, digits.length())
                .boxed()
                .collect(Collectors.toMap(i -> i + 1, i -> digits.charAt(i) - '0'));
    }
}
