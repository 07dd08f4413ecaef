package io.latchkey.microprofile;

import io.latchkey.testing.api.ApiBaseline;
import io.latchkey.testing.api.PublicApi;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Applications that were written for what was released go on working, compiled or from source. */
class ReleasedApiTest {
    @Test
    void nothing_that_was_released_is_gone() {
        ApiBaseline.check("microprofile-config", PublicApi.of(Path.of("target/classes"), "io.latchkey.microprofile"));
    }
}
