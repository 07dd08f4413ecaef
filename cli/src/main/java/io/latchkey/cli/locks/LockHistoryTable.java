package io.latchkey.cli.locks;

import io.latchkey.cli.locks.MergedLockHistory.Previous;
import io.latchkey.cli.locks.MergedLockHistory.Result;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.locks.LockHistory.Gap;
import io.latchkey.server.api.locks.RecordedHold;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats a lock history. */
final class LockHistoryTable {
    private LockHistoryTable() {}

    /** @param allLocks whether the rows belong to different locks */
    static CommandResult of(Result history, boolean allLocks) {
        Previous previous = history.previous();
        List<String> lines = new ArrayList<>();
        if (!history.holds().isEmpty()) {
            lines.addAll(table(history.holds(), allLocks));
        } else if (previous == null) {
            lines.add("no matching holds are recorded");
        } else {
            lines.add("no matching holds are recorded; the previous hold is:");
            lines.addAll(table(List.of(previous.hold()), allLocks));
        }
        return new CommandResult(history, lines, notes(history), ExitCode.OK);
    }

    private static List<String> table(List<RecordedHold> holds, boolean allLocks) {
        Table table = new Table("LOCK", "START", "DURATION", "WAIT", "HOLDER", "TOKEN", "OUTCOME");
        for (RecordedHold hold : holds) {
            table.row(
                    hold.kind().equals("LOCK") ? hold.name() : hold.path(),
                    hold.startMs() == null ? "after " + Table.time(hold.requestedMs()) : time(hold.startMs()),
                    duration(hold.durationMs()),
                    duration(hold.waitMs()),
                    LocksCommand.holder(hold.owner(), hold.session())
                            + (hold.mode().equals("READER") ? " (reader)" : ""),
                    hold.token(),
                    outcome(hold));
        }
        return (allLocks ? table : table.without("LOCK")).lines();
    }

    private static List<String> notes(Result history) {
        List<String> notes = new ArrayList<>();
        if (history.more()) {
            notes.add("showing the newest " + history.holds().size()
                    + " holds; use --limit or --until to show older ones");
        }
        // The gaps since the previous hold include those at the requested time.
        List<Gap> gaps =
                history.previous() == null ? history.gaps() : history.previous().gaps();
        for (Gap gap : gaps) {
            notes.add("holds may be missing "
                    + (gap.fromMs() == 0 ? "before " : "from " + Table.time(gap.fromMs()) + " to ")
                    + Table.time(gap.toMs()) + ": " + gap.text());
        }
        if (!gaps.isEmpty() && history.servers().size() == 1) {
            notes.add("this is the history of server " + history.servers().getFirst()
                    + "; to fill its gaps from other servers, list them all in --api");
        }
        return notes;
    }

    private static String outcome(RecordedHold hold) {
        String text = switch (hold.outcome()) {
            case "HELD" -> "still held";
            case "MAX_HOLD" -> "maximum hold elapsed";
            case "FORCED" -> "force-released";
            case "REMOVED" -> "removed by another session";
            case "UNKNOWN" -> "unknown; ended by " + Table.optionalTime(hold.endMs());
            default -> hold.outcome().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
        return hold.lost() ? "lost: " + text : text;
    }

    private static String time(long ms) {
        return Table.time(ms) + String.format(Locale.ROOT, ".%03d", ms % 1_000);
    }

    private static String duration(@Nullable Long ms) {
        if (ms == null) {
            return "";
        }
        return ms < 1_000
                ? ms + "ms"
                : ms < 60_000 ? ms / 1_000 + "." + ms % 1_000 / 100 + "s" : DurationConverter.format(ms);
    }
}
