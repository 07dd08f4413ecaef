package io.latchkey.client.testing;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Captures one logger's events for the current test class, excluding those of concurrently running classes. */
public final class LogCapture extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final @Nullable String testClass = CurrentTestClass.name();
    private final Logger logger;
    private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();

    public LogCapture(Class<?> logging) {
        synchronized (LoggerFactory.class) { // SLF4J returns substitutes while another thread initializes it
            logger = (Logger) LoggerFactory.getLogger(logging);
        }
        start();
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (Objects.equals(CurrentTestClass.name(), testClass)) {
            events.add(event);
        }
    }

    public List<ILoggingEvent> events() {
        return events;
    }

    public List<String> messages() {
        return events.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    public void clear() {
        events.clear();
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        stop();
    }
}
