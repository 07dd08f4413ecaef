package io.latchkey.server.api.locks;

import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One page of the holds that a server has recorded, highest fencing token first. */
@Message(response = "listLockHistory")
public record LockHistory(
        List<Integer> servers,
        long nowMs,
        List<RecordedHold> holds,
        List<Gap> gaps,
        @Nullable String next) {
    /** A period in which holds may be missing. */
    public record Gap(long fromMs, long toMs, String reason, String text) {}
}
