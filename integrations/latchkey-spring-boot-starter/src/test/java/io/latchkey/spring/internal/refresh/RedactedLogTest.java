package io.latchkey.spring.internal.refresh;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigValue;
import io.latchkey.spring.ConfigurationChanged;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/** Application code quotes a decrypted value in its exception. The value selects the code that throws. */
class RedactedLogTest extends ApplicationFixture {
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    @ConfigurationProperties("db")
    record Db(String password) {
        Db {
            failIn("constructor", password);
        }
    }

    record Service(ConfigValue<Db> db, Environment environment) {
        @EventListener
        void on(ConfigurationChanged change) {
            String password = environment.getRequiredProperty("db.password");
            failIn("event", password);
            if (password.startsWith("error")) {
                throw new AssertionError(password, failure(password));
            }
        }
    }

    private static void failIn(String place, String password) {
        if (password.startsWith(place)) {
            throw failure(password);
        }
    }

    private static RuntimeException failure(String password) {
        RuntimeException cause = new NumberFormatException(password.substring(2));
        RuntimeException failure = new IllegalStateException(password, cause);
        cause.addSuppressed(new ArithmeticException(password).initCause(failure));
        return failure;
    }

    @ParameterizedTest
    @ValueSource(strings = {"event", "error", "constructor", "record", "view"})
    void log_has_the_types_and_stack_traces_but_not_the_value(String place) throws Exception {
        arguments.add("--latchkey.cipher.key=" + KEY);
        given("db.password", "initial");
        start(Service.class);
        context.getBean(Service.class).db().onChange((before, after) -> failIn("record", after.password()));
        context.getBean(ConfigClient.class)
                .view(namespace)
                .ready(Duration.ofMinutes(1))
                .onChange(change -> failIn("view", String.valueOf(change.after())));
        CompletableFuture<String> logged = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                String text = event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy());
                if (text.contains("RedactedLogTest.failure")) {
                    logged.complete(text);
                }
            }
        };
        appender.start();
        Logger log = (Logger) LoggerFactory.getLogger("io.latchkey");
        log.addAppender(appender);
        try {
            given("db.password", AesCipher.of(KEY).encrypt(place + "-tiger42"));
            assertThat(logged.get())
                    .contains("IllegalStateException", "NumberFormatException", "ArithmeticException")
                    .doesNotContain("tiger42");
        } finally {
            log.detachAppender(appender);
        }
    }
}
