package io.latchkey.cli.locks;

import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.PastTime;
import io.latchkey.cli.support.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The filters of {@code latchkey locks history}. */
final class LockHistoryOptions {
    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = PastTime.Converter.class,
            description = "Show the history at this time: a local time (03:12, '2026-11-27 03:12:45'), a date or an age"
                    + " (2h). 03:12 covers the whole minute. If no hold matches, show the previous one.")
    private @Nullable PastTime at;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = PastTime.Converter.class,
            description = "Show the history from this time.")
    private @Nullable PastTime since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = PastTime.Converter.class,
            description = "Show the history up to this time.")
    private @Nullable PastTime until;

    @Option(names = "--lost", description = "Show only the holds that were lost or whose outcome is unknown.")
    private boolean lost;

    boolean isPresent() {
        return at != null || since != null || until != null || lost;
    }

    /** Returns why the options are invalid, or null if they are valid. */
    @Nullable
    String validationError() {
        if (at != null && (since != null || until != null)) {
            return "--at cannot be combined with --since or --until";
        }
        return since != null && until != null && since.firstMs() > until.lastMs()
                ? "--since (" + Table.time(since.firstMs()) + ") must not be after --until ("
                        + Table.time(until.lastMs()) + ")"
                : null;
    }

    /** @param path the lock, or null for all */
    String address(@Nullable String path) {
        PastTime from = at != null ? at : since;
        PastTime to = at != null ? at : until;
        return address(path, lost, from, to);
    }

    /** Returns the address of all holds up to the time of {@code --at}, or null without that option. */
    @Nullable
    String addressOfEarlierHolds(@Nullable String path) {
        return at == null ? null : address(path, lost, null, at);
    }

    static String unfilteredAddress(String path) {
        return address(path, false, null, null);
    }

    private static String address(@Nullable String path, boolean lost, @Nullable PastTime from, @Nullable PastTime to) {
        return "/locks/history?lost=" + lost
                + (path == null ? "" : "&path=" + KeyName.encode(path))
                + (from == null ? "" : "&fromMs=" + from.firstMs())
                + (to == null ? "" : "&toMs=" + to.lastMs());
    }
}
