package io.latchkey.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsupportedReasonTest {
    @ParameterizedTest
    @CsvSource({
        "404, unknown-path,  reworded,                                  UNKNOWN_PATH",
        "409, feature-level, reworded,                                  FEATURE_LEVEL",
        "404, '',            unknown API path; see /openapi.yaml,       UNKNOWN_PATH",
        "409, '',            'a description requires feature level 9,', FEATURE_LEVEL",
        "404, '',            key not found,",
        "404, other,         unknown API path; see /openapi.yaml,"
    })
    void code_decides_and_text_only_without_one(
            int status, String reason, String detail, @Nullable UnsupportedReason expected) {
        CliException failure = ProblemResponses.toFailure(
                URI.create("http://localhost"),
                status,
                ApiClient.object()
                        .put("type", "urn:latchkey:problem:any")
                        .put("reason", reason)
                        .put("detail", detail));

        for (UnsupportedReason each : UnsupportedReason.values()) {
            assertThat(each.caused(failure)).as(each.name()).isEqualTo(each == expected);
        }
    }
}
