package io.latchkey.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.SettingsLoader;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogSettingsTest {
    private static final String DUMP = "70617373776f72643d313233";

    private final LoggerContext logging = new LoggerContext();
    private final Logger logger = logging.getLogger("io.latchkey.server.Ours");
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    LogSettingsTest() {
        logging.setMDCAdapter(new LogbackMDCAdapter());
    }

    @Test
    void json_format_logs_an_event_as_one_escaped_line() throws Exception {
        configure(Map.of("LATCHKEY_LOG_FORMAT", "json"));
        logging.getMDCAdapter().put("trace_id", "0af7");
        String hostile = "a\n\"b\"\033" + (char) 0x202e;
        logger.warn("key {}", hostile, new IllegalStateException("c\nd"));

        assertThat(output().strip()).matches("[ -~]+");
        JsonObject event = new JsonObject(output());
        assertThat(event.getMap())
                .containsEntry("level", "WARN")
                .containsEntry("logger", logger.getName())
                .containsEntry("message", "key " + hostile)
                .containsEntry("trace_id", "0af7");
        assertThat(Instant.parse(event.getString("time"))).isAfter(Instant.EPOCH);
        assertThat(event.getString("exception")).startsWith("java.lang.IllegalStateException: c\nd");
    }

    @Test
    void log_level_can_raise_but_not_lower_the_level_of_libraries() throws Exception {
        configure(Map.of("LATCHKEY_LOG_LEVEL", "debug"));
        assertThat(logger.getEffectiveLevel()).isEqualTo(Level.DEBUG);
        assertThat(logging.getLogger("io.netty").getEffectiveLevel()).isEqualTo(Level.WARN);

        apply(Map.of("LATCHKEY_LOG_LEVEL", "error"));
        assertThat(logger.getEffectiveLevel()).isEqualTo(Level.ERROR);
        assertThat(logging.getLogger("io.netty").getEffectiveLevel()).isEqualTo(Level.ERROR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json"})
    @Tag("access-51")
    void hex_dumps_are_redacted_in_every_format(String format) throws Exception {
        configure(Map.of("LATCHKEY_LOG_FORMAT", format));
        logDumps();
        assertRedacted(output());
    }

    @Test
    @Tag("access-51")
    void custom_logback_file_overrides_the_settings_and_keeps_redaction_after_a_reload(@TempDir Path dir)
            throws Exception {
        Path log = dir.resolve("log");
        Path file = Files.writeString(dir.resolve("logback.xml"), """
                <configuration>
                  <appender name="err" class="ch.qos.logback.core.FileAppender">
                    <file>%s</file>
                    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder"/>
                  </appender>
                  <root level="INFO"><appender-ref ref="err"/></root>
                </configuration>""".formatted(log));
        try (URLClassLoader classes = new URLClassLoader(new URL[] {dir.toUri().toURL()}, null)) {
            new LogSetup(classes).configure(logging);
        }
        logging.reset();
        JoranConfigurator loader = new JoranConfigurator();
        loader.setContext(logging);
        loader.doConfigure(file.toFile());
        apply(Map.of("LATCHKEY_LOG_LEVEL", "error"));
        logDumps();
        logging.stop();

        assertRedacted(Files.readString(log).replace("\\/", "/"));
        assertThat(Files.readString(log)).contains("log.level", "is ignored");
    }

    private void logDumps() {
        Exception dump = new IllegalStateException("not an SSL/TLS record: " + DUMP);
        Exception cycle = new RuntimeException("outer", new RuntimeException("middle", dump));
        dump.initCause(cycle);
        Exception suppressing = new RuntimeException("closing");
        suppressing.addSuppressed(new IllegalStateException("Hex dump for first 5 bytes: " + DUMP));
        logger.warn("first: {}", dump.getMessage());
        logger.warn("second", cycle);
        logger.warn("third {}", 3, suppressing);
        logger.atWarn().setCause(dump).log("fourth");
        logger.warn("fifth, bytes: 1024");
    }

    private static void assertRedacted(String log) {
        assertThat(log)
                .doesNotContain(DUMP)
                .containsOnlyOnce("first: not an SSL/TLS record")
                .contains("second", "third 3", "fourth", "fifth, bytes: 1024")
                .contains("java.lang.IllegalStateException: not an SSL/TLS record");
    }

    private void configure(Map<String, String> environment) throws ConfigException {
        new LogSetup(new URLClassLoader(new URL[0], null)).configure(logging);
        apply(environment);
        ((OutputStreamAppender<ILoggingEvent>)
                        logging.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("err"))
                .setOutputStream(output);
    }

    private void apply(Map<String, String> environment) throws ConfigException {
        LogSetup.apply(logging, SettingsLoader.load(null, environment, Map.of()));
    }

    private String output() {
        return output.toString(StandardCharsets.UTF_8);
    }
}
