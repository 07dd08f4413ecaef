package io.latchkey.client;

import io.latchkey.testing.api.ApiBaseline;
import io.latchkey.testing.api.PublicApi;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Programs that were written for what was released go on working, compiled or from source. */
class ReleasedApiTest {
    @Test
    void nothing_that_was_released_is_gone() {
        ApiBaseline.check(
                "lock-client",
                PublicApi.of(
                        Path.of("target/classes"),
                        "io.latchkey.client",
                        "io.latchkey.client.session",
                        "io.latchkey.client.metrics"));
    }
}
