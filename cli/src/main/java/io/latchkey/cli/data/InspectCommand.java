package io.latchkey.cli.data;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.PrintingCommand;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.JsonField;
import io.latchkey.server.backup.DataVerifier;
import io.latchkey.server.backup.JournalDivergence;
import io.latchkey.server.backup.OfflineServerData;
import io.latchkey.server.backup.TxnReport;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.JournalReport;
import io.latchkey.zab.storage.SegmentReport;
import io.latchkey.zab.storage.SnapshotReport;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Txn.TxnRecord;
import io.latchkey.zab.tree.TxnFormatter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "inspect",
        description = {
            "Inspect, verify or compare journals and snapshots offline.",
            "Read-only, and takes no lock. Also works on quarantined data (damaged-<n>), on copies, and on the"
                    + " directory of a running server, whose latest writes may be incomplete."
        },
        subcommands = {
            InspectCommand.ListData.class,
            InspectCommand.VerifyData.class,
            InspectCommand.DiffData.class,
            InspectCommand.ShowTransaction.class
        },
        footer = {
            "  latchkey inspect list /var/lib/latchkey/data",
            "  latchkey inspect verify /var/lib/latchkey/data/damaged-1",
            "  latchkey inspect diff node-1/data node-2/data",
            "  latchkey inspect show 3:1042 /var/lib/latchkey/data",
            "",
            "Exit codes: 0 success; 1 no data, corruption or a difference (diff only); 2 usage error; 3"
                    + " transaction not found."
        })
public final class InspectCommand extends CommandGroup {
    @Command(
            name = "list",
            description = "List the journal segments and snapshots.",
            footer = {
                "  latchkey inspect list /var/lib/latchkey/data",
                "  latchkey inspect list data --log-dir /journal -o json | jq .journal.last",
                "",
                "RECORDS is the number of records in a segment, and VALID the number that the next start retains."
                        + " INTACT shows whether a snapshot passes its checksum. 'latchkey inspect verify'"
                        + " also replays the journal.",
                "",
                "Exit codes: 0 success, 1 corruption or no data found, 2 usage error."
            })
    static final class ListData extends InspectingCommand {
        @Parameters(paramLabel = "DIR", description = InspectingCommand.DIRECTORY)
        private Path directory = Path.of("");

        @Override
        protected int run() throws IOException {
            OfflineServerData data = read(directory);
            Table segments = new Table("SEGMENT", "RECORDS", "VALID", "BYTES", "AFTER", "UP TO");
            for (SegmentReport each : data.journal().segments()) {
                segments.row(
                        each.file().getFileName().toString(),
                        String.valueOf(each.records()),
                        String.valueOf(each.counted()),
                        String.valueOf(each.bytes()),
                        zxid(each.base()),
                        zxid(each.last()));
            }
            Table snapshots = new Table("SNAPSHOT", "ZXID", "BYTES", "INTACT");
            for (SnapshotReport each : data.snapshots()) {
                snapshots.row(
                        each.file().getFileName().toString(),
                        zxid(each.zxid()),
                        String.valueOf(each.bytes()),
                        each.problem() == null ? "yes" : "NO");
            }
            List<String> lines = new ArrayList<>(segments.lines());
            lines.add("");
            lines.addAll(snapshots.lines());
            lines.add("");
            JournalReport journal = data.journal();
            lines.add("history: " + journal.log().size() + " transactions"
                    + (journal.floor() == 0 ? " since the cluster was created" : " after " + zxid(journal.floor()))
                    + (journal.log().isEmpty() ? "" : ", up to " + zxid(journal.last())));
            lines.add("epochs: accepted " + journal.epochs().acceptedEpoch() + ", current "
                    + journal.epochs().currentEpoch() + "; disk label " + label(journal));
            print(new CommandResult(listing(data), lines));
            return reportCorruption(data) ? ExitCode.FAILED : ExitCode.OK;
        }

        private static String label(JournalReport journal) {
            long disk = journal.epochs().disk();
            return disk < 0
                    ? "none yet"
                    : disk == 0 ? "0 (a voting member since the cluster was created)" : Long.toString(disk);
        }

        private record Listing(Journal journal, List<Segment> segments, List<Snapshot> snapshots) {}

        private record Journal(
                int transactions,
                String floor,
                String last,
                long acceptedEpoch,
                long currentEpoch,
                long disk,
                @JsonField(writeNull = true) @Nullable String problem) {}

        private record Segment(
                String file,
                int records,
                int counted,
                long bytes,
                String after,
                String last,
                @JsonField(writeNull = true) @Nullable String problem) {}

        private record Snapshot(
                String file,
                String zxid,
                long bytes,
                @JsonField(writeNull = true) @Nullable String problem) {}

        private static Listing listing(OfflineServerData data) {
            JournalReport journal = data.journal();
            return new Listing(
                    new Journal(
                            journal.log().size(),
                            zxid(journal.floor()),
                            zxid(journal.last()),
                            journal.epochs().acceptedEpoch(),
                            journal.epochs().currentEpoch(),
                            journal.epochs().disk(),
                            journal.problem()),
                    journal.segments().stream()
                            .map(s -> new Segment(
                                    s.file().toString(),
                                    s.records(),
                                    s.counted(),
                                    s.bytes(),
                                    zxid(s.base()),
                                    zxid(s.last()),
                                    s.problem()))
                            .toList(),
                    data.snapshots().stream()
                            .map(s -> new Snapshot(s.file().toString(), zxid(s.zxid()), s.bytes(), s.problem()))
                            .toList());
        }
    }

    @Command(
            name = "verify",
            description = "Verify checksums, digests and the consistency of snapshots and journal.",
            footer = {
                "  latchkey inspect verify /var/lib/latchkey/data",
                "  latchkey inspect verify backup/data && echo valid",
                "",
                "Exit codes: 0 no corruption, 1 corruption or no data found, 2 usage error."
            })
    static final class VerifyData extends InspectingCommand {
        private record Verdict(
                boolean sound,
                long replayed,
                List<String> problems,
                @Nullable String zxid,
                @Nullable String digest) {}

        @Parameters(paramLabel = "DIR", description = InspectingCommand.DIRECTORY)
        private Path directory = Path.of("");

        @Override
        protected int run() throws IOException {
            DataVerifier found = DataVerifier.of(read(directory));
            boolean sound = found.problems().isEmpty();
            DataTree tree = found.tree();
            Verdict json = new Verdict(
                    sound,
                    found.replayed(),
                    found.problems(),
                    tree == null ? null : zxid(tree.zxid()),
                    tree == null ? null : Long.toHexString(tree.digest()));
            List<String> lines = new ArrayList<>(found.problems());
            lines.add((sound ? "OK: no corruption found; " : "CORRUPT: ") + found.replayed() + " transactions replayed"
                    + (tree == null
                            ? ", and no initial tree was found"
                            : ", up to " + (tree.zxid() == 0 ? "an empty tree" : zxid(tree.zxid())) + ", "
                                    + tree.nodeCount() + " znodes, digest " + Long.toHexString(tree.digest())));
            return print(new CommandResult(json, lines).with(sound ? ExitCode.OK : ExitCode.FAILED));
        }
    }

    @Command(
            name = "diff",
            description = {
                "Find the first transaction in which two servers differ.%nAlso reports snapshots with the same zxid"
                        + " but different content.",
                "Additional transactions at the end of one journal are not a difference, because the other server"
                        + " may lag. Uncommitted transactions can differ until a leader is elected."
            },
            footer = {
                "  latchkey inspect diff node-1/data node-2/data",
                "  latchkey inspect diff /var/lib/latchkey/data /var/lib/latchkey/data/damaged-1",
                "",
                "Exit codes: 0 no difference, 1 difference, corruption or no data found, 2 usage error."
            })
    static final class DiffData extends InspectingCommand {
        @Parameters(index = "0", paramLabel = "DIR1", description = "Data directory of the first server.")
        private Path left = Path.of("");

        @Parameters(index = "1", paramLabel = "DIR2", description = "Data directory of the second server.")
        private Path right = Path.of("");

        @Override
        protected int run() throws IOException {
            if (logDir() != null) {
                throw usageError(
                        "--log-dir is not supported by diff; copy each server's journal and snapshots into one directory and"
                                + " compare those");
            }
            OfflineServerData one = read(left);
            OfflineServerData two = read(right);
            JournalDivergence difference = JournalDivergence.between(one, two);
            boolean firstCorrupt = reportCorruption(one);
            boolean secondCorrupt = reportCorruption(two);
            if (asJson()) {
                printJson(json(one, two, difference));
            } else {
                print(one, two, difference);
            }
            return difference.first() == null && !firstCorrupt && !secondCorrupt ? ExitCode.OK : ExitCode.FAILED;
        }

        private void print(OfflineServerData one, OfflineServerData two, JournalDivergence difference) {
            JournalDivergence.Mismatch first = difference.first();
            if (first != null) {
                out().println("the journals diverge at " + zxid(first.zxid()) + ":");
                out().println("  " + one.directory() + " has " + first.left());
                out().println("  " + two.directory() + " has " + first.right());
            } else if (difference.compared() == 0) {
                out().println("no difference, but no common transactions either: " + extent(one) + ", " + extent(two));
            } else {
                out().println("no difference: " + difference.compared() + " transactions are identical, up to "
                        + zxid(difference.upTo()) + "; " + extent(one) + ", " + extent(two));
            }
        }

        private static String extent(OfflineServerData data) {
            String last = zxid(data.journal().last());
            return data.directory() + " " + (last.isEmpty() ? "has no transactions" : "ends at " + last);
        }

        private record Comparison(
                int compared,
                String after,
                String upTo,
                String lastOfFirst,
                String lastOfSecond,
                @JsonField(writeNull = true) @Nullable Difference difference) {}

        private record Difference(String zxid, String first, String second) {}

        private static Comparison json(OfflineServerData one, OfflineServerData two, JournalDivergence difference) {
            JournalDivergence.Mismatch first = difference.first();
            return new Comparison(
                    difference.compared(),
                    zxid(difference.after()),
                    zxid(difference.upTo()),
                    zxid(one.journal().last()),
                    zxid(two.journal().last()),
                    first == null ? null : new Difference(zxid(first.zxid()), first.left(), first.right()));
        }
    }

    @Command(
            name = "show",
            description = "Show the location, content and origin of a transaction.",
            footer = {
                "  latchkey inspect show 3:1042 /var/lib/latchkey/data       epoch 3, counter 1042",
                "  latchkey inspect show 0x300000412 /var/lib/latchkey/data  in ZooKeeper's notation",
                "",
                "Exit codes: 0 success, 1 corruption or no data found, 2 usage error, 3 transaction not found."
            })
    static final class ShowTransaction extends InspectingCommand {
        private static final Pattern PAIR = Pattern.compile("(\\d{1,10}):(\\d{1,10})");
        private static final Pattern HEX = Pattern.compile("0x([0-9a-fA-F]{1,16})");

        @Parameters(
                index = "0",
                paramLabel = "ZXID",
                description = "Transaction ID, as epoch:counter or as 0x and hexadecimal digits.")
        private String zxid = "";

        @Parameters(index = "1", paramLabel = "DIR", description = InspectingCommand.DIRECTORY)
        private Path directory = Path.of("");

        @Override
        protected int run() throws IOException {
            long wanted = parse();
            List<TxnReport> found = TxnReport.find(directory, logDir(), wanted);
            boolean corrupt = reportCorruption(read(directory));
            if (found.isEmpty()) {
                throw new CliException(
                        corrupt ? ExitCode.FAILED : ExitCode.NOT_FOUND,
                        "transaction " + Zxid.toString(wanted) + " not found in the journal in " + directory
                                + "; see 'latchkey inspect list'");
            }
            if (asJson()) {
                printJson(found.stream().map(ShowTransaction::json).toList());
            } else {
                found.forEach(this::print);
            }
            return corrupt ? ExitCode.FAILED : ExitCode.OK;
        }

        private long parse() {
            Matcher pair = PAIR.matcher(zxid);
            Matcher hex = HEX.matcher(zxid);
            if (hex.matches()) {
                return Long.parseUnsignedLong(hex.group(1), 16);
            }
            if (pair.matches()) {
                long epoch = Long.parseLong(pair.group(1));
                long counter = Long.parseLong(pair.group(2));
                if (Math.max(epoch, counter) > Zxid.COUNTER_MAX) {
                    throw usageError(
                            "invalid zxid '" + zxid + "'; epoch and counter must not exceed " + Zxid.COUNTER_MAX);
                }
                return Zxid.of(epoch, counter);
            }
            throw usageError("invalid zxid '" + zxid + "'; expected a form such as 3:1042 or 0x300000412");
        }

        private void print(TxnReport report) {
            out().println(Zxid.toString(report.zxid()) + " (0x" + Long.toHexString(report.zxid()) + "), "
                    + report.bytes() + " bytes, "
                    + (report.inHistory() ? "in the history" : "NOT in the history: truncated or replaced"));
            out().println("  record " + report.position().ordinal() + " of "
                    + report.position().file() + ", up to offset "
                    + report.position().endOffset());
            TxnRecord txn = report.txn();
            if (txn == null) {
                out().println("  cannot be decoded");
            } else {
                out().println("  " + TxnFormatter.of(txn.txn()));
                out().println("  by server " + txn.originServer() + ", session 0x" + Long.toHexString(txn.sessionId())
                        + ", at " + Instant.ofEpochMilli(txn.timeMs()) + ", digest " + Long.toHexString(txn.digest()));
            }
            if (report.config() != null) {
                out().println("  configuration: " + report.config());
            }
        }

        private record Transaction(
                String zxid,
                int bytes,
                boolean inHistory,
                String file,
                long record,
                long endOffset,
                @JsonField(inline = true) @Nullable Content content,
                @Nullable String config) {}

        private record Content(String what, int originServer, String session, long timeMs, String digest) {}

        private static Transaction json(TxnReport report) {
            TxnRecord txn = report.txn();
            Content content = txn == null
                    ? null
                    : new Content(
                            TxnFormatter.of(txn.txn()),
                            txn.originServer(),
                            "0x" + Long.toHexString(txn.sessionId()),
                            txn.timeMs(),
                            Long.toHexString(txn.digest()));
            return new Transaction(
                    zxid(report.zxid()),
                    report.bytes(),
                    report.inHistory(),
                    report.position().file().toString(),
                    report.position().ordinal(),
                    report.position().endOffset(),
                    content,
                    Objects.toString(report.config(), null));
        }
    }

    /** A command that inspects data files. */
    private abstract static class InspectingCommand extends PrintingCommand {
        static final String DIRECTORY = "A server's data directory, or a quarantine directory (damaged-<n>) inside it.";

        @Option(names = "--log-dir", paramLabel = "DIR", description = "Journal directory, if data.logDir is set.")
        private @Nullable Path logDir;

        final @Nullable Path logDir() {
            return logDir;
        }

        final OfflineServerData read(Path directory) throws IOException {
            OfflineServerData data = OfflineServerData.read(directory, logDir);
            if (data.lockHolder() != null) {
                printNote(data.directory() + " is in use by process " + data.lockHolder()
                        + "; its latest changes may be missing");
            }
            return data;
        }

        /** Prints each corruption, after which a journal is not read, and returns whether there is any. */
        final boolean reportCorruption(OfflineServerData data) throws IOException {
            String ofJournal = data.journal().problem() == null
                    ? data.problem()
                    : data.journal().problem();
            List<String> problems = Stream.of(
                            data.journal().segments().stream().map(SegmentReport::problem),
                            Stream.ofNullable(ofJournal),
                            data.snapshots().stream().map(SnapshotReport::problem))
                    .flatMap(each -> each)
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();
            problems.forEach(this::printNote);
            return !problems.isEmpty();
        }

        static String zxid(long zxid) {
            return zxid == Zxid.NONE ? "" : Zxid.toString(zxid);
        }
    }
}
