package io.latchkey.spring.internal.refresh;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.latchkey.client.ConfigValue;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.util.Assert;

/** The instance logs why application code rejected a value, and does not send that message to the servers. */
class RejectionLogTest extends ApplicationFixture {
    private static final String REASON = "exceeds the capacity";

    private static void check(int size) {
        Assert.isTrue(size <= 50, REASON);
    }

    public record Size(int value) {
        public static Size valueOf(String text) {
            int value = Integer.parseInt(text);
            check(value);
            return new Size(value);
        }
    }

    @ConfigurationProperties("pool")
    public static class Pool {
        private volatile int max;
        private volatile List<Shard> shards = List.of();

        public int getMax() {
            return max;
        }

        public void setMax(int max) {
            check(max);
            this.max = max;
        }

        public List<Shard> getShards() {
            return shards;
        }

        public void setShards(List<Shard> shards) {
            this.shards = shards;
        }

        public void setLinked(String value) {
            throw new NoSuchMethodError("Library.removedMethod()");
        }

        public void setSealed(String value) {
            throw new IllegalStateException(REASON);
        }
    }

    public static class Shard {
        public void setMax(int max) {
            check(max);
        }
    }

    @ConfigurationProperties("plain")
    record Plain(int max) {
        Plain {
            check(max);
        }
    }

    @ConfigurationProperties("live")
    record Live(int max, Size size) {
        Live {
            check(max);
        }
    }

    @EnableConfigurationProperties({Pool.class, Plain.class})
    record Service(ConfigValue<Live> live, Plain plain) {}

    static class Fields {
        @Value("${field.size:1}")
        volatile Size size;
    }

    private final Logger log = (Logger) LoggerFactory.getLogger("io.latchkey.spring");
    private final List<String> entries = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            entries.add(event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    };

    private void startAndRecordLog() {
        start(Service.class, Fields.class);
        appender.start();
        log.addAppender(appender);
    }

    @AfterEach
    void stopRecording() {
        log.detachAppender(appender);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pool.max",
                "pool.shards[0].max",
                "pool.sealed",
                "plain.max",
                "live.max",
                "live.size",
                "field.size"
            })
    void reason_is_logged_once(String key) throws Exception {
        startAndRecordLog();
        assertThat(put(key, "60")).doesNotContain(APPLIED, REASON);
        put("unrelated", "1");
        assertThat(entries).filteredOn(entry -> entry.contains(REASON)).hasSize(1);
    }

    @Test
    void linkage_error_is_logged_and_reported() throws Exception {
        startAndRecordLog();
        Logger client = (Logger) LoggerFactory.getLogger("io.latchkey.client");
        client.addAppender(appender);
        try {
            assertThat(put("pool.linked", "1")).contains(REFUSED, "NoSuchMethodError");
            assertThat(entries)
                    .anyMatch(entry -> entry.contains("a listener of " + namespace) && entry.contains("removedMethod"));
        } finally {
            client.detachAppender(appender);
        }
    }

    @Test
    void message_is_omitted_if_the_application_decrypts_values() throws Exception {
        arguments.add("--latchkey.cipher.key=" + Base64.getEncoder().encodeToString(new byte[32]));
        startAndRecordLog();
        assertThat(put("pool.max", "60")).contains(REFUSED);
        delete("pool.max");
        put("pool.sealed", "60");
        assertThat(entries.toString()).contains("Pool.setMax", "Pool.setSealed").doesNotContain(REASON);
    }

    @Test
    void value_that_cannot_be_parsed_or_resolved_is_not_logged() throws Exception {
        startAndRecordLog();
        for (String key : List.of("pool.max", "plain.max", "live.max", "field.size")) {
            assertThat(put(key, "tiger42")).contains(REFUSED);
            assertThat(put(key, "tiger42${missing}")).contains(REFUSED);
            delete(key);
        }
        assertThat(entries.toString()).doesNotContain("tiger42");
    }
}
