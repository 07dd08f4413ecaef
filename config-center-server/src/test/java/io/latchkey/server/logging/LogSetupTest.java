package io.latchkey.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSetupTest {
    private final LoggerContext logging = new LoggerContext();
    private final LogSetup setup = new LogSetup(new URLClassLoader(new URL[0], null));

    @Test
    void logback_discovers_the_configurator_and_reads_no_config_file() {
        assertThat(ServiceLoader.load(ch.qos.logback.classic.spi.Configurator.class))
                .hasAtLeastOneElementOfType(LogSetup.class);
        assertThat(setup.configure(logging)).isEqualTo(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY);
    }

    @Test
    void logback_xml_on_the_classpath_replaces_the_built_in_setup(@TempDir Path dir) throws IOException {
        Files.writeString(dir.resolve("logback.xml"), "<configuration/>");
        try (URLClassLoader classes = new URLClassLoader(new URL[] {dir.toUri().toURL()}, null)) {
            assertThat(new LogSetup(classes).configure(logging)).isEqualTo(ExecutionStatus.INVOKE_NEXT_IF_ANY);
        }
        assertThat(logging.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders())
                .isExhausted();
    }

    @Test
    void server_logs_at_info_and_libraries_at_warn() {
        setup.configure(logging);
        assertThat(logging.getLogger("io.latchkey.zab.runtime").getEffectiveLevel())
                .isEqualTo(Level.INFO);
        assertThat(logging.getLogger("io.latchkey.client.Session").getEffectiveLevel())
                .isEqualTo(Level.WARN);
        assertThat(logging.getLogger("io.vertx.core").getEffectiveLevel()).isEqualTo(Level.WARN);
        for (String harmless : List.of("net.openhft.affinity.Affinity", "io.netty.util.internal.MacAddressUtil")) {
            assertThat(logging.getLogger(harmless).getEffectiveLevel()).isEqualTo(Level.ERROR);
        }
    }

    @Test
    @Tag("access-51")
    void log_event_is_one_sanitized_line_on_standard_error() {
        logging.setMDCAdapter(new LogbackMDCAdapter()); // as SLF4J does
        setup.configure(logging);
        Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
        ConsoleAppender<ILoggingEvent> appender = (ConsoleAppender<ILoggingEvent>) root.getAppender("err");
        assertThat(appender.getTarget()).isEqualTo("System.err");
        Encoder<ILoggingEvent> encoder = appender.getEncoder();
        Logger ours = logging.getLogger("io.latchkey.server.Ours");
        LoggingEvent event = new LoggingEvent(
                "x", ours, Level.WARN, "a\r\nb \u001b[0m ü", new IllegalStateException("c\nd"), new Object[0]);
        String line = new String(encoder.encode(event), StandardCharsets.UTF_8);
        assertThat(line.lines()).hasSize(1);
        assertThat(line).contains(" WARN  Ours a b  [0m ü java.lang.IllegalStateException: c | d | at ");
        assertThat(line).endsWith(System.lineSeparator());

        String hidden = "a\033b" + (char) 0x9b + "c" + (char) 0x202e + "d";
        LoggingEvent quoting =
                new LoggingEvent("x", ours, Level.WARN, hidden, new IllegalStateException(hidden), new Object[0]);
        assertThat(new String(encoder.encode(quoting), StandardCharsets.UTF_8))
                .contains("Ours a b c d java.lang.IllegalStateException: a b c d | at ");

        LoggingEvent traced = new LoggingEvent("x", ours, Level.WARN, "late", null, new Object[0]);
        traced.setMDCPropertyMap(Map.of("trace_id", "0af7651916cd43dd8448eb211c80319c"));
        assertThat(new String(encoder.encode(traced), StandardCharsets.UTF_8))
                .contains(" Ours late trace_id=0af7651916cd43dd8448eb211c80319c ");
    }
}
