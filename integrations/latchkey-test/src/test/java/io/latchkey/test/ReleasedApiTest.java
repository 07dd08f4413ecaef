package io.latchkey.test;

import io.latchkey.testing.api.ApiBaseline;
import io.latchkey.testing.api.PublicApi;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The released API stays source and binary compatible. */
class ReleasedApiTest {
    @Test
    void no_released_api_is_removed() {
        ApiBaseline.check(
                "latchkey-test",
                PublicApi.of(Path.of("target/classes"), "io.latchkey.test", "io.latchkey.test.spring"));
    }
}
