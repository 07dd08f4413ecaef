package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.api.config.ConfigService;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Tests compare-and-set with the Nacos Java client. Version 1.4 does not support it. */
@Tag("e2e")
class StockNacosCasTest {
    private static String md5(String value) throws Exception {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("MD5").digest(value.getBytes(StandardCharsets.UTF_8)));
    }

    private static boolean supportsCas() {
        return Stream.of(ConfigService.class.getMethods())
                .anyMatch(method -> method.getName().equals("publishConfigCas"));
    }

    @Test
    @EnabledIf("supportsCas")
    void publish_config_cas_succeeds_only_if_the_md5_matches() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            ConfigService nacos = StockNacosTest.client(server.httpUrl(), new Properties());
            try {
                // until it is connected, this client fails a write immediately
                BlockingQueue<String> received = StockNacosTest.listen(nacos, "ready");
                server.configClient("ops")
                        .publish("shop/ready", "yes")
                        .toCompletableFuture()
                        .join();
                StockNacosTest.awaitLast(received, "yes");
                assertThat(nacos.publishConfig("limits", "ORDERS", "max=3")).isTrue();
                assertThat(nacos.publishConfigCas("limits", "ORDERS", "max=4", md5("max=2")))
                        .isFalse();
                assertThat(nacos.publishConfigCas("limits", "ORDERS", "max=5", md5("max=3")))
                        .isTrue();
                assertThat(nacos.getConfig("limits", "ORDERS", StockNacosTest.TIMEOUT_MS))
                        .isEqualTo("max=5");
            } finally {
                nacos.shutDown();
            }
        }
    }
}
