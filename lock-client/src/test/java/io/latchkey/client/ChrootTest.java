package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.Waiting;
import org.junit.jupiter.api.Test;

/** A connect string whose chroot path does not exist. */
class ChrootTest extends ClientTestBase {
    @Test
    void missing_chroot_is_created_by_the_first_write() throws Exception {
        LockClient client =
                bench.open(bench.options(bench.server.address() + "/team/app", ClientTestBed.LONG_SESSION_TIMEOUT));
        client.lock("orders/42").acquire().close();
        assertThat(bench.server.children("/team/app")).contains("locks");
        assertThat(get(client.counter("numbers").addAsync(1))).isEqualTo(1);
        ClientOptions other = bench.options(bench.server.address() + "/other", ClientTestBed.LONG_SESSION_TIMEOUT)
                .build();
        try (ConfigClient config = ConfigClient.connect(other);
                ConfigView view = config.view("ns").ready(Waiting.BOUND)) {
            get(config.publish("ns/key", "value"));
            Waiting.until("the view has the key", () -> view.get("key").isPresent());
        }
        assertThat(bench.server.children("/other/config")).containsExactly("ns");
    }
}
