package io.latchkey.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Strips the hex dumps from Netty's errors, because the unreadable input may be a request that contains a password. It
 * replaces the event before any appender receives it, so it also applies to a custom Logback configuration.
 */
final class LogRedaction extends TurboFilter implements LoggerContextListener {
    private static final Pattern HEX_DUMP = Pattern.compile("(record|bytes): [0-9A-Fa-f]{8,}");

    private LogRedaction() {}

    static void install(LoggerContext logging) {
        LogRedaction redaction = new LogRedaction();
        logging.addListener(redaction);
        redaction.onReset(logging);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        if ((format == null && thrown == null) || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            return FilterReply.NEUTRAL;
        }
        FormattingTuple event = MessageFormatter.arrayFormat(format, arguments);
        Throwable problem = thrown == null ? event.getThrowable() : thrown;
        String message = String.valueOf(event.getMessage());
        boolean inProblem = problem != null && containsDump(problem, identitySet());
        if (!inProblem && !HEX_DUMP.matcher(message).find()) {
            return FilterReply.NEUTRAL;
        }
        logger.log(
                marker,
                Logger.FQCN,
                Level.toLocationAwareLoggerInteger(level),
                redact(message),
                null,
                problem != null && inProblem ? redact(problem, identitySet()) : problem);
        return FilterReply.DENY;
    }

    private static String redact(String text) {
        return HEX_DUMP.matcher(text).replaceAll("$1");
    }

    /** @param seen the exceptions already visited, because causes can form a cycle */
    private static Throwable redact(Throwable problem, Set<Throwable> seen) {
        seen.add(problem);
        Throwable cause = problem.getCause();
        Throwable copy = new Redacted(
                redact(problem.toString()), cause == null || seen.contains(cause) ? null : redact(cause, seen));
        copy.setStackTrace(problem.getStackTrace());
        for (Throwable suppressed : problem.getSuppressed()) {
            if (!seen.contains(suppressed)) {
                copy.addSuppressed(redact(suppressed, seen));
            }
        }
        return copy;
    }

    private static boolean containsDump(Throwable problem, Set<Throwable> seen) {
        if (!seen.add(problem)) {
            return false;
        }
        List<Throwable> nested = new ArrayList<>(List.of(problem.getSuppressed()));
        if (problem.getCause() != null) {
            nested.add(problem.getCause());
        }
        return HEX_DUMP.matcher(String.valueOf(problem.getMessage())).find()
                || nested.stream().anyMatch(each -> containsDump(each, seen));
    }

    private static Set<Throwable> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** Logback removes all filters when it reloads a configuration file. */
    @Override
    public void onReset(LoggerContext logging) {
        start();
        logging.addTurboFilter(this);
    }

    @Override
    public boolean isResetResistant() {
        return true;
    }

    @Override
    public void onStart(LoggerContext logging) {}

    @Override
    public void onStop(LoggerContext logging) {}

    @Override
    public void onLevelChange(Logger logger, Level level) {}

    /** A copy of an exception, whose message starts with the original class name. */
    private static final class Redacted extends Exception {
        private static final long serialVersionUID = 1;

        Redacted(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
