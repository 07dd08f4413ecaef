package io.latchkey.client;

import io.latchkey.testing.api.ApiBaseline;
import io.latchkey.testing.api.PublicApi;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks source and binary compatibility with the released API. */
class ReleasedApiTest {
    @Test
    void released_api_is_still_present() {
        ApiBaseline.check(
                "lock-client",
                PublicApi.of(
                        Path.of("target/classes"),
                        "io.latchkey.client",
                        "io.latchkey.client.session",
                        "io.latchkey.client.metrics"));
    }
}
