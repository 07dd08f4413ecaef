package io.latchkey.compat.springcloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.compat.AdapterSettings;
import io.latchkey.server.LaggingFollowerTestBase;
import io.latchkey.server.settings.Setting;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that loses its rule gets no value that is published afterward. */
@Tag("e2e")
class SpringLaggingServerTest extends LaggingFollowerTestBase {
    @Override
    protected Map<Setting<?>, String> settings() {
        return Map.of(AdapterSettings.ENABLED, "spring-cloud-config");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/spring/orders/default", "/spring/orders/default/main/password"})
    void read_is_authorized_after_the_sync(String path) throws Exception {
        assertThat(Waiting.get(send(follower.request(path))).body()).contains("first");

        assertThat(responseAfterLag(() -> send(follower.request(path))).statusCode())
                .isIn(403, 503);
    }
}
