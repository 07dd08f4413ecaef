package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenList;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        description =
                "List access tokens.%nAdministrators see all tokens; other users see the tokens that they created."
                        + " With filters, lists the tokens that match any of them."
                        + " A use appears under LAST USED within a minute.",
        footer = {
            "  latchkey tokens list",
            "  latchkey tokens list --non-expiring --unused 90d --orphaned",
            "  latchkey tokens list -o json"
        })
final class ListTokensCommand extends AdminCommand {
    /** The last column appears only during an overlap. */
    private static final String[] TITLES = {
        "ID", "NAME", "ROLES", "CREATED BY", "CREATED", "EXPIRES", "LAST USED", "PREVIOUS SECRET"
    };

    @Option(names = "--non-expiring", description = "Show tokens that never expire.")
    private boolean nonExpiring;

    @Option(
            names = "--unused",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Show tokens that have not been used for this long, such as 90d.")
    private @Nullable Duration unused;

    @Option(
            names = "--orphaned",
            description =
                    "Show tokens whose creator was deleted or disabled, or has not signed in with the identity provider"
                            + " for 90 days.")
    private boolean orphaned;

    @Override
    protected CommandResult execute() throws InterruptedException {
        TokenList answer = get(TOKENS + query(), TokenList.class);
        boolean overlaps = answer.tokens().stream().anyMatch(token -> token.overlap() != null);
        Table table = new Table(Arrays.copyOf(TITLES, overlaps ? TITLES.length : TITLES.length - 1));
        for (TokenInfo token : answer.tokens()) {
            TokenInfo.Usage usage = Objects.requireNonNull(token.usage());
            table.row(
                    token.id(),
                    token.name(),
                    String.join(", ", token.roles()),
                    token.madeBy() + (usage.makerGone() ? " (gone)" : ""),
                    Table.optionalTime(token.madeMs()),
                    expiry(token),
                    day(usage.lastUsedMs()),
                    token.overlap() == null ? "" : previousSecret(token.overlap()));
        }
        return new CommandResult(answer, table);
    }

    private static String previousSecret(TokenInfo.Overlap overlap) {
        TokenInfo.OverlapUsage usage = Objects.requireNonNull(overlap.usage());
        String until = ", " + validity(overlap);
        if (usage.sessions() > 0) {
            return "in use by " + usage.sessions() + (usage.sessions() == 1 ? " session" : " sessions") + until;
        } else if (usage.inUse()) {
            return "in use" + until;
        }
        return (usage.lastUsedMs() == null ? "unused" : "unused since " + Table.time(usage.lastUsedMs())) + until;
    }

    /** Repeated rotations leave several previous secrets, and clients may still use the oldest. */
    static String validity(TokenInfo.Overlap overlap) {
        String first = Table.time(overlap.untilMs());
        String last = Table.time(overlap.lastUntilMs());
        return "valid until " + first
                + (first.equals(last) ? "" : " (secrets from later rotations until " + last + ")");
    }

    private String query() {
        if (unused != null && unused.toDays() < 1) {
            throw usageError("--unused must be at least 1d, because servers record only the day of the last use");
        }
        String filters = (nonExpiring ? "&neverExpires=true" : "")
                + (orphaned ? "&orphaned=true" : "")
                + (unused == null ? "" : "&unusedDays=" + unused.toDays());
        return filters.replaceFirst("&", "?");
    }

    /** Servers track days in UTC. */
    private static String day(@Nullable Long lastUsedMs) {
        return lastUsedMs == null
                ? ""
                : LocalDate.ofEpochDay(TimeUnit.MILLISECONDS.toDays(lastUsedMs)).toString();
    }

    static String expiry(TokenInfo token) {
        String time = Table.optionalTime(token.expiresMs());
        return time.isEmpty() ? "never" : time + (token.expired() ? " (expired)" : "");
    }
}
