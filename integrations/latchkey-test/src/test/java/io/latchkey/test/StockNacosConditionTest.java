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

/** An application with the Java client of Nacos replaces a value if nobody else has; version 1.4 can't do that. */
@Tag("e2e")
class StockNacosConditionTest {
    private static String md5(String value) throws Exception {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("MD5").digest(value.getBytes(StandardCharsets.UTF_8)));
    }

    private static boolean hasConditions() {
        return Stream.of(ConfigService.class.getMethods())
                .anyMatch(method -> method.getName().equals("publishConfigCas"));
    }

    @Test
    @EnabledIf("hasConditions")
    void a_value_is_replaced_only_if_it_is_still_the_one_that_was_read() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            ConfigService nacos = StockNacosTest.client(server.httpUrl(), new Properties());
            try {
                // before it is connected, this client gives a change up at once
                BlockingQueue<String> told = StockNacosTest.follow(nacos, "ready");
                server.configClient("ops")
                        .publish("shop/ready", "yes")
                        .toCompletableFuture()
                        .join();
                StockNacosTest.awaitLast(told, "yes");
                assertThat(nacos.publishConfig("limits", "ORDERS", "max=3")).isTrue();
                assertThat(nacos.publishConfigCas("limits", "ORDERS", "max=4", md5("max=2")))
                        .isFalse();
                assertThat(nacos.publishConfigCas("limits", "ORDERS", "max=5", md5("max=3")))
                        .isTrue();
                assertThat(nacos.getConfig("limits", "ORDERS", StockNacosTest.PATIENCE_MS))
                        .isEqualTo("max=5");
            } finally {
                nacos.shutDown();
            }
        }
    }
}
