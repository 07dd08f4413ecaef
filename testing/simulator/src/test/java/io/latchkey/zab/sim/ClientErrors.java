package io.latchkey.zab.sim;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.jspecify.annotations.Nullable;

/** Hears what the client calls an error, as for a task that failed: in a simulation that is a finding. */
public final class ClientErrors extends AppenderBase<ILoggingEvent> {
    private static final ThreadLocal<@Nullable String> LAST = new ThreadLocal<>();

    @Override
    protected void append(ILoggingEvent event) {
        String cause = event.getThrowableProxy() == null
                ? ""
                : ": " + event.getThrowableProxy().getClassName() + " "
                        + event.getThrowableProxy().getMessage();
        LAST.set(event.getFormattedMessage() + cause);
    }

    /** What was heard on this thread since the last time, or null. */
    public static @Nullable String take() {
        String last = LAST.get();
        if (last != null) {
            LAST.remove();
        }
        return last;
    }
}
