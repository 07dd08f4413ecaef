package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Spring Boot and MicroProfile applications wait for their imports in this way. */
@Tag("e2e")
class SlowFirstLoadTest {
    private static final int BYTES = 600_000;

    @Test
    void wait_fails_while_the_load_is_stalled_and_outlasts_its_interval_while_it_progresses() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, Map.of());
            try (FaultProxy link = new FaultProxy(nodes.clientPort(1));
                    ConfigClient client = ConfigClient.connect(link.address())) {
                Waiting.get(client.publish("shop/large", "x".repeat(BYTES)));
                link.limitBandwidth(BYTES / 10);
                link.blackhole();
                ConfigView view = client.view("shop");
                assertThatThrownBy(() -> view.readyUnlessStalled(Duration.ofMillis(100)))
                        .isInstanceOf(ServiceUnavailableException.class);

                link.heal();
                assertThat(view.readyUnlessStalled(Duration.ofSeconds(8)).getString("large", ""))
                        .hasSize(BYTES);
            }
        }
    }
}
