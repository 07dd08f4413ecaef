package io.latchkey.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PastTimeTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-11-27T09:00:00+08:00");

    @ParameterizedTest
    @CsvSource({
        "03:12, 2026-11-26T19:12:00Z, 60000",
        "3:12:45, 2026-11-26T19:12:45Z, 1000",
        "23:30, 2026-11-26T15:30:00Z, 60000",
        "2026-11-20 03:12:45.123, 2026-11-19T19:12:45.123Z, 1",
        "2026-11-20T03:12+01:00, 2026-11-20T02:12:00Z, 60000",
        "2026-11-20, 2026-11-19T16:00:00Z, 86400000",
        "2h, 2026-11-26T23:00:00Z, 1"
    })
    void time_covers_the_period_of_its_precision(String text, Instant first, long lengthMs) {
        assertThat(PastTime.parse(text, NOW))
                .isEqualTo(new PastTime(first.toEpochMilli(), first.toEpochMilli() + lengthMs - 1));
    }
}
