package io.latchkey.test;

import io.latchkey.testing.api.ApiBaseline;
import io.latchkey.testing.api.PublicApi;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that were written for what was released go on working, compiled or from source. */
class ReleasedApiTest {
    @Test
    void nothing_that_was_released_is_gone() {
        ApiBaseline.check("latchkey-test", PublicApi.of(Path.of("target/classes"), "io.latchkey.test"));
    }
}
