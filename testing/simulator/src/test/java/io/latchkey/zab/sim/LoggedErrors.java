package io.latchkey.zab.sim;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.jspecify.annotations.Nullable;

/** Turns every error that the client or the server logs into a violation. */
public final class LoggedErrors extends AppenderBase<ILoggingEvent> {
    private static final ThreadLocal<@Nullable String> LAST = new ThreadLocal<>();

    @Override
    protected void append(ILoggingEvent event) {
        String cause = event.getThrowableProxy() == null
                ? ""
                : ": " + event.getThrowableProxy().getClassName() + " "
                        + event.getThrowableProxy().getMessage();
        LAST.set(event.getFormattedMessage() + cause);
    }

    /** Returns the last error logged on this thread since the previous call, or null. */
    public static @Nullable String take() {
        String last = LAST.get();
        if (last != null) {
            LAST.remove();
        }
        return last;
    }
}
