package io.latchkey.cli.locks;

import io.latchkey.cli.support.AdminKeyOption;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiClient.Listing;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.ChangeStream;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.locks.DeadlockList;
import io.latchkey.server.api.locks.ForcedReleaseRequest;
import io.latchkey.server.api.locks.ForcedReleaseResponse;
import io.latchkey.server.api.locks.LockList;
import io.latchkey.server.api.locks.LockList.Holder;
import io.latchkey.server.api.locks.LockList.Layout;
import io.latchkey.server.api.locks.LockList.Lock;
import io.latchkey.server.api.locks.LockPlace;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "locks",
        description = "List locks with their holders and waiters, or show the queue or history of one lock.",
        footer = {
            "  latchkey locks                       list locks, most contended first",
            "  latchkey locks orders/42             show the holder and waiters in queue order",
            "  latchkey locks --election scheduler  list the candidates of an election",
            "  latchkey locks /app/curator/mutex    show a Curator or kazoo lock by its znode path",
            "  latchkey locks /app/leader           show the candidates of a Curator LeaderLatch",
            "  latchkey locks --watch               print the list after every change",
            "  latchkey locks --deadlocks           list certain and possible deadlocks",
            "  latchkey locks --order held          list locks, longest hold first",
            "  latchkey locks history nightly       list the recent holds and how they ended",
            "  latchkey locks history nightly --at 03:12",
            "  latchkey locks history --election scheduler --since 2d",
            "  latchkey locks history --lost --since 12h",
            "  latchkey locks deploy --force-release --reason 'host lost its power'",
            "  latchkey locks -o json | jq -r '.locks[] | select(.waiting > 10) | .name'"
        })
public final class LocksCommand extends ApiCommand {
    private static final int PAGE_MAX = 1_000;
    private static final long PAUSE_MILLIS = 1_000;

    private static final String HISTORY = "history";

    /** Not a subcommand, because on its own the word is the name of a lock. */
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = HISTORY,
            description =
                    "List past holds or election terms, newest first. Requires NAME, or a time filter or --lost to"
                            + " search all locks.")
    private @Nullable String firstWord;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Lock name, or a znode path starting with /.")
    private @Nullable String name;

    @Mixin
    private final LockHistoryOptions historyFilters = new LockHistoryOptions();

    @Option(names = "--election", description = "Treat NAME as the name of an election.")
    private boolean election;

    @Option(
            names = "--order",
            paramLabel = "ORDER",
            defaultValue = "waiting",
            description = "Sort order: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private SortOrder order = SortOrder.waiting;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of locks or past holds to show, up to 100000, or of queue entries, up to"
                    + " 1000. Default: ${DEFAULT-VALUE}.")
    private int limit = 100;

    @Option(names = "--deadlocks", description = "List certain and possible deadlocks.")
    private boolean deadlocks;

    @Option(names = "--watch", description = "Print again after every change, until interrupted.")
    private boolean watch;

    @Mixin
    private final ScopeOption scope = new ScopeOption();

    @Mixin
    private final ForcedReleaseOptions forcing = new ForcedReleaseOptions();

    /** The last output of {@code --watch}. */
    private @Nullable LockList shown;

    /** Whether no server could respond last time. */
    private boolean unavailable;

    /** The sort order of locks. */
    enum SortOrder {
        /** Longest queue first. */
        waiting,
        /** Sorted by name. */
        name,
        /** Longest current hold first. */
        held
    }

    @Override
    protected CommandResult execute() throws InterruptedException {
        boolean history = name != null || historyFilters.isPresent();
        if (name != null && !HISTORY.equals(firstWord)) {
            throw usageError("unexpected argument '" + name + "'");
        } else if (!history || !HISTORY.equals(firstWord)) {
            name = firstWord;
        }
        name = name == null ? null : scope.fullName(name);
        if (election && name == null) {
            throw usageError("--election requires NAME");
        }
        int limitMax = history || name == null ? 100_000 : PAGE_MAX;
        if (limit < 1 || limit > limitMax) {
            throw usageError("--limit must be between 1 and " + limitMax + ", but is " + limit);
        }
        if (deadlocks && (name != null || watch || forcing.wanted)) {
            throw usageError("--deadlocks cannot be combined with NAME, --watch or --force-release");
        }
        String problem = forcing.validationError(name, watch);
        if (problem != null) {
            throw usageError(problem);
        }
        if (name == null && !scope.value().isEmpty()) {
            printNote("the scope applies only to NAME; showing the locks of all scopes that you may read");
        }
        if (history) {
            return history();
        } else if (deadlocks) {
            return deadlocks(client().get("/locks/deadlocks", DeadlockList.class));
        }
        if (forcing.wanted) {
            return forceRelease();
        }
        String address = address(limit);
        if (!watch) {
            print(read(address));
            return HISTORY.equals(name) && !asJson()
                    ? CommandResult.NONE.withNote(
                            "this is the lock named 'history'; to list past holds, add a lock NAME, --since 1h or --lost")
                    : CommandResult.NONE;
        }
        return watchLocks(address);
    }

    private CommandResult history() throws InterruptedException {
        String problem = deadlocks || watch || forcing.wanted
                ? "history cannot be combined with --deadlocks, --watch or --force-release"
                : historyFilters.validationError();
        if (problem != null) {
            throw usageError(problem);
        }
        String wanted = name;
        LockHistoryQuery query = new LockHistoryQuery(client().perServer(), this::printNote);
        MergedLockHistory.Result history =
                query.matching(historyFilters, wanted == null ? null : path(wanted, election), limit);
        CommandResult result = LockHistoryTable.of(history, wanted == null);
        boolean found = !history.holds().isEmpty() || history.previous() != null;
        if (found || wanted == null || wanted.startsWith("/") || !query.hasHolds(path(wanted, !election))) {
            return result;
        }
        return result.withNote(
                election
                        ? "a lock is named '" + wanted + "'; to list its holds, omit --election"
                        : "an election is named '" + wanted + "'; to list its terms, add --election");
    }

    private static String path(String wanted, boolean election) {
        return wanted.startsWith("/") ? wanted : (election ? "/elections/" : "/locks/") + wanted;
    }

    private CommandResult forceRelease() throws InterruptedException {
        LockList answer = client().get(address(PAGE_MAX), LockList.class); // --limit must not hide a holder.
        List<Lock> locks = answer.locks();
        if (locks.isEmpty()) {
            throw new CliException(ExitCode.NOT_FOUND, describeEmpty(answer));
        }
        List<LockPlace> holders = locks.stream()
                .flatMap(lock -> lock.holders().stream())
                .map(Holder::place)
                .toList();
        List<LockPlace> waiters =
                locks.stream().flatMap(lock -> lock.queue().stream()).toList();
        LockPlace entry = forcing.choose(holders, waiters, String.valueOf(name));
        boolean holds = holders.contains(entry);
        String who = holder(entry.owner(), entry.session()) + " (token " + entry.token() + ")";
        if (!forcing.confirmed) {
            confirm((holds
                            ? "force-release the hold of " + who + " on " + name
                                    + "? A waiter can acquire it immediately, even if the holder is still running."
                            : "remove " + who + " from the queue of " + name + "?")
                    + (entry.closesSession()
                            ? " This closes its session, with all of its locks and ephemeral znodes, because a ZooKeeper"
                                    + " client would not notice otherwise."
                            : ""));
        }
        ForcedReleaseResponse done = forcing.send(client(), locks.getFirst(), entry, !holds);
        long others = done.otherHolders();
        String text;
        if (!holds) {
            text = "removed " + who + " from the queue of " + name;
        } else if (others > 0) {
            text = "force-released the hold of " + who + ", which may still be running; " + name + " still has "
                    + others + (others == 1 ? " other holder" : " other holders");
        } else {
            text = "force-released " + name + "; the previous holder " + who + " may still be running";
        }
        return new CommandResult(done, text + (done.sessionClosed() ? "; its session was closed" : ""));
    }

    private String describeEmpty(LockList answer) {
        return answer.layout() == Layout.UNKNOWN
                ? "'" + name
                        + "' has an unknown layout: it is not a lock queue or a LeaderLatch, but another recipe may be using it"
                : "'" + name + "' is free: it has no holder and no waiters";
    }

    private Listing<LockList> read(String address) throws InterruptedException {
        return client().getUpTo(name == null ? limit : Integer.MAX_VALUE, address, LockList.class);
    }

    private String address(int max) {
        String wanted = name;
        if (wanted == null) {
            return "/locks?places=1&order=" + order + "&limit=" + Math.min(max, PAGE_MAX);
        }
        return "/locks?path=" + KeyName.encode(path(wanted, election)) + "&places=" + max;
    }

    private void again(Listing<LockList> answer) {
        if (asJson()) {
            printJsonLine(answer);
        } else {
            out().clearScreen();
            out().println(Table.time(answer.page().nowMs()));
            print(answer);
        }
        flushOrExit();
        shown = answer.page();
    }

    private void print(Listing<LockList> listing) {
        LockList answer = listing.page();
        if (asJson()) {
            printJson(listing);
        } else if (name == null) {
            printAll(answer);
        } else if (answer.locks().isEmpty()) {
            out().println(describeEmpty(answer));
        } else if (answer.layout() == Layout.LEADER_LATCH) {
            printLeaderLatch(answer.locks().getFirst(), answer.nowMs());
        } else {
            answer.locks().forEach(lock -> printOne(lock, answer.nowMs()));
        }
    }

    private void printAll(LockList answer) {
        if (answer.locks().isEmpty()) {
            out().println("no locks are in use");
            return;
        }
        Table table = new Table("LOCK", "KIND", "HELD BY", "SINCE", "WAITING");
        for (Lock lock : answer.locks()) {
            String heldBy = "-";
            String since = "";
            if (!lock.holders().isEmpty()) {
                Holder first = lock.holders().getFirst();
                LockPlace place = first.place();
                int others = lock.held() - 1;
                heldBy = holder(place.owner(), place.session())
                        + (others > 0 ? " and " + others + " more" : "")
                        + minHold(place, answer.nowMs());
                since = Table.time(Objects.requireNonNullElse(first.heldSinceMs(), place.sinceMs()));
            }
            table.row(lock.name(), lock.kind().toLowerCase(Locale.ROOT), heldBy, since, String.valueOf(lock.waiting()));
        }
        table.print(out());
        printDeadlocks(answer.certainDeadlocks(), "deadlock");
        printDeadlocks(answer.deadlocks() - answer.certainDeadlocks(), "possible deadlock");
        if (answer.total() > answer.locks().size()) {
            printNote(
                    "showing " + answer.locks().size() + " of " + answer.total() + " locks; use --limit to show more");
        }
    }

    private void printOne(Lock lock, long nowMs) {
        Table table = new Table("PLACE", "MODE", "OWNER", "SESSION", "TOKEN", "QUEUED", "AGE", "GRANTED");
        lock.holders().forEach(holder -> row(table, "holds", holder.place(), holder.heldSinceMs(), nowMs));
        int place = 1;
        for (LockPlace waiting : lock.queue()) {
            row(table, String.valueOf(place++), waiting, null, nowMs);
        }
        table.print(out());
        printHidden(lock, "waiters");
    }

    private void printLeaderLatch(Lock election, long nowMs) {
        Table table = new Table("ROLE", "PARTICIPANT", "SESSION", "JOINED", "AGE");
        BiConsumer<String, LockPlace> row = (role, entry) -> table.row(
                role,
                entry.owner(),
                entry.session(),
                Table.time(entry.sinceMs()),
                DurationConverter.format(nowMs - entry.sinceMs()));
        election.holders().forEach(leader -> row.accept("leader", leader.place()));
        election.queue().forEach(candidate -> row.accept("candidate", candidate));
        table.print(out());
        printHidden(election, "candidates");
    }

    private void printHidden(Lock lock, String waiters) {
        int more = lock.waiting() - lock.queue().size();
        if (more > 0) {
            printNote(more + " more " + waiters + "; use --limit to show them");
        }
    }

    private void printDeadlocks(long count, String kind) {
        if (count > 0) {
            printNote(count + " " + kind + (count == 1 ? "" : "s") + ": see latchkey locks --deadlocks");
        }
    }

    private static CommandResult deadlocks(DeadlockList answer) {
        List<String> lines = answer.current().deadlocks().stream()
                .map(deadlock -> Table.time(deadlock.sinceMs()) + "  "
                        + (deadlock.certain() ? "deadlock: " : "possible deadlock: ") + deadlock.text())
                .toList();
        return new CommandResult(answer, lines.isEmpty() ? List.of("no deadlocks") : lines);
    }

    private static void row(Table table, String place, LockPlace entry, @Nullable Long heldSinceMs, long nowMs) {
        table.row(
                place,
                entry.mode().toLowerCase(Locale.ROOT) + minHold(entry, nowMs),
                entry.owner(),
                entry.session(),
                entry.token(),
                Table.time(entry.sinceMs()),
                DurationConverter.format(nowMs - entry.sinceMs()),
                Table.optionalTime(heldSinceMs));
    }

    private static String minHold(LockPlace entry, long nowMs) {
        long leftMs = Objects.requireNonNullElse(entry.minHoldUntilMs(), 0L) - nowMs;
        return leftMs > 0 ? " (minimum hold: " + DurationConverter.format(leftMs) + " left)" : "";
    }

    static String holder(String owner, String session) {
        return owner.isEmpty() ? "session " + session : owner;
    }

    /** Shows the locks, and again whenever a server reports a change. Runs until the thread ends. */
    private CommandResult watchLocks(String address) throws InterruptedException {
        again(read(address));
        // Servers send events only for lock queues, and a znode path may hold another recipe.
        while (name != null && name.startsWith("/")) {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            refresh(address);
        }
        ChangeStream events = new ChangeStream(client(), "/locks/events", this::note);
        while (true) {
            events.consume(event -> !event.type().equals("locks") || refresh(address));
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS); // Then open a new stream, which starts with an event.
        }
    }

    private void note(String text) {
        if (!unavailable) {
            printNote(text);
        }
    }

    /** Shows the locks if they have changed. Returns false if no server can respond. */
    private boolean refresh(String address) {
        try {
            Listing<LockList> answer = client().awaitingNewToken(ApiClient.TOKEN_WAIT, () -> read(address));
            if (unavailable
                    || shown == null
                    || !answer.page().locks().equals(shown.locks())
                    || answer.page().layout() != shown.layout()) {
                again(answer);
            }
            unavailable = false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE) {
                throw e;
            }
            note(e.getMessage() + "; retrying every second");
            unavailable = true;
        }
        return !unavailable;
    }

    /** The options of {@code latchkey locks} that force-release a lock. */
    private static final class ForcedReleaseOptions {
        @Option(
                names = "--force-release",
                description = "Force-release the lock and notify its holder of the loss. Requires --reason.")
        private boolean wanted;

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                description = "Reason for the forced release, recorded with the author. 1 to 500 characters.")
        private String reason = "";

        @Option(
                names = "--token",
                paramLabel = "N",
                converter = FencingTokenConverter.class,
                description = "Fencing token of the entry to remove, if it is a waiter or one of several holders."
                        + " In decimal, or quoted as Java prints it.")
        private @Nullable Long token;

        @Option(
                names = "--author",
                paramLabel = "NAME",
                description = "Author to record. Default: $$LATCHKEY_AUTHOR, then the current user name.")
        private String author = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not prompt for confirmation.")
        private boolean confirmed;

        @Mixin
        private final AdminKeyOption adminKey = new AdminKeyOption();

        /** Returns why the options are invalid, or null if they are valid. */
        @Nullable
        String validationError(@Nullable String name, boolean watch) {
            if (!wanted) {
                return reason.isEmpty() && token == null && !confirmed
                        ? null
                        : "--reason, --token and --yes require --force-release";
            } else if (name == null) {
                return "--force-release requires the NAME of a lock";
            } else if (watch) {
                return "--force-release and --watch are mutually exclusive";
            }
            if (reason.isBlank()) {
                return "--force-release requires --reason TEXT, which is recorded with your name";
            }
            return author.isBlank() ? "--force-release requires --author, which is recorded with the reason" : null;
        }

        /** Selects the entry that the options identify from an API response. */
        LockPlace choose(List<LockPlace> holders, List<LockPlace> waiters, String name) {
            Long wantedToken = token;
            if (wantedToken == null) {
                if (holders.size() != 1) {
                    throw new CliException(
                            ExitCode.USAGE,
                            name + " has " + (holders.isEmpty() ? "only waiters" : "several holders")
                                    + "; select one with --token (see latchkey locks NAME)");
                }
                return holders.getFirst();
            }
            return Stream.concat(holders.stream(), waiters.stream())
                    .filter(entry -> entry.token().equals(wantedToken.toString()))
                    .findFirst()
                    .orElseThrow(() -> new CliException(
                            ExitCode.NOT_FOUND, "fencing token " + wantedToken + " not found in the queue of " + name));
        }

        ForcedReleaseResponse send(ApiClient client, Lock lock, LockPlace entry, boolean waiterOnly)
                throws InterruptedException {
            ForcedReleaseRequest body =
                    new ForcedReleaseRequest(lock.path(), entry.entry(), entry.token(), reason, waiterOnly);
            Map<String, String> by = Map.of("Latchkey-Author", KeyName.encode(author));
            return adminKey.send(client, "POST", "/locks/forced-releases", by, body, ForcedReleaseResponse.class);
        }
    }
}
