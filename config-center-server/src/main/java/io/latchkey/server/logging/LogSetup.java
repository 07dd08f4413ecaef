package io.latchkey.server.logging;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import ch.qos.logback.core.util.OptionHelper;
import io.latchkey.server.common.TraceLogContext;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Settings;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback to write one line per event to standard error, leaving standard output for command results.
 * Logback loads this class as a service. Reading the same configuration from a file would add about 10% to the startup
 * time of an empty server.
 *
 * <p>A {@code logback.xml} on the class path, {@code -Dlogback.configurationFile=FILE} or any other configurator
 * service takes precedence. {@link LogRedaction} also applies to a configuration file.
 */
@ConfiguratorRank(ConfiguratorRank.NOMINAL + 1) // Runs just before Logback's own search for configuration files.
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String OWN_LOGGERS = "io.latchkey";
    private static final String APPENDER = "err";
    /** The key of a context object that is present unless a custom configuration is in use. */
    private static final String BUILT_IN = LogSetup.class.getName();

    /** Replaces control and bidirectional characters, which could forge a line or control a terminal. */
    private static final String WITHOUT_CONTROLS = "{'[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+', ' '}";

    private static final String PATTERN = "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0}"
            + " %replace(%msg)" + WITHOUT_CONTROLS
            + "%replace(%X{" + TraceLogContext.KEY + "}){'(.+)', ' " + TraceLogContext.KEY + "=$1'}"
            + " %replace(%replace(%ex{12}){'\\s*[\\r\\n]+\\s*', ' | '})" + WITHOUT_CONTROLS + "%nopex%n";

    /** The defaults for noisy libraries, which a custom configuration can override. */
    private static final Map<String, Level> LIBRARY_LEVELS = Map.of(
            "net.openhft.affinity", // Thread affinity is not used, and its library is absent.
            Level.ERROR,
            "io.netty.util.internal.MacAddressUtil", // Warns about hosts without a network interface, which is
            // harmless.
            Level.ERROR,
            "io.netty.channel.DefaultChannelPipeline", // Reports failed connections, which the server logs itself.
            Level.ERROR,
            "io.netty.bootstrap.ServerBootstrap", // Reports connections that arrive during shutdown.
            Level.ERROR);

    private final ClassLoader classes;

    /** Called by Logback. */
    public LogSetup() {
        this(LogSetup.class.getClassLoader());
    }

    /** @param classes the class loader to search for {@code logback.xml} */
    LogSetup(ClassLoader classes) {
        this.classes = classes;
    }

    @Override
    public ExecutionStatus configure(LoggerContext logging) {
        LogRedaction.install(logging);
        LIBRARY_LEVELS.forEach((name, level) -> logging.getLogger(name).setLevel(level));
        if (isConfiguredExternally()) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        logging.getStatusManager().add(new NopStatusListener());
        logging.putObject(BUILT_IN, true);
        logging.getLogger(OWN_LOGGERS).setLevel(Level.INFO);
        logging.getLogger("io.latchkey.client").setLevel(Level.WARN);
        Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(standardError(logging, textLayout()));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private boolean isConfiguredExternally() {
        return OptionHelper.getSystemProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null
                || classes.getResource(ClassicConstants.TEST_AUTOCONFIG_FILE) != null
                || classes.getResource(ClassicConstants.AUTOCONFIG_FILE) != null;
    }

    /** Applies {@code log.level} and {@code log.format}, unless a custom configuration is in use. */
    public static void apply(ResolvedSettings settings) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            apply(logging, settings);
        }
    }

    static void apply(LoggerContext logging, ResolvedSettings settings) {
        if (logging.getObject(BUILT_IN) == null) {
            Stream.of(Settings.LOG_LEVEL, Settings.LOG_FORMAT)
                    .filter(setting -> !settings.isDefault(setting))
                    .forEach(setting -> logging.getLogger(LogSetup.class)
                            .warn("{} is ignored, because a custom Logback configuration is in use", setting));
            return;
        }
        Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
        Level level = Level.toLevel(settings.get(Settings.LOG_LEVEL));
        logging.getLogger(OWN_LOGGERS).setLevel(level);
        // Libraries never log below WARN, because their debug output quotes requests.
        root.setLevel(level.isGreaterOrEqual(Level.WARN) ? level : Level.WARN);
        if (settings.get(Settings.LOG_FORMAT).equals("json")) {
            root.detachAppender(APPENDER);
            root.addAppender(standardError(logging, new JsonLogLayout()));
        }
    }

    private static Layout<ILoggingEvent> textLayout() {
        PatternLayout layout = new PatternLayout();
        layout.setPattern(PATTERN);
        return layout;
    }

    private static ConsoleAppender<ILoggingEvent> standardError(LoggerContext logging, Layout<ILoggingEvent> layout) {
        layout.setContext(logging);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(logging);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(layout);
        encoder.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(logging);
        appender.setName(APPENDER);
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }
}
