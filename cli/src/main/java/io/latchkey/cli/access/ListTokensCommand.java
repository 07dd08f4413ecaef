package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.Table;
import java.time.Duration;
import java.time.LocalDate;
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
        JsonNode answer = queryNode(TOKENS + query());
        boolean overlaps = answer.findValues("overlap").stream().anyMatch(JsonNode::isObject);
        Table table = Table.of("ID, NAME, ROLES, CREATED BY, CREATED=madeMs, EXPIRES, LAST USED"
                        + (overlaps ? ", PREVIOUS SECRET" : ""))
                .with("CREATED BY", ListTokensCommand::creator)
                .with("EXPIRES", ListTokensCommand::expiry)
                .with("LAST USED", ListTokensCommand::day);
        if (overlaps) {
            table = table.with("PREVIOUS SECRET", token -> previousSecret(token.path("overlap")));
        }
        return new CommandResult(answer, table.rows(answer.path("tokens")));
    }

    private static String previousSecret(JsonNode overlap) {
        if (!overlap.isObject()) {
            return "";
        }
        String until = ", " + validity(overlap);
        long sessions = overlap.path("sessions").asLong();
        if (sessions > 0) {
            return "in use by " + sessions + (sessions == 1 ? " session" : " sessions") + until;
        } else if (overlap.path("inUse").asBoolean()) {
            return "in use" + until;
        }
        return (overlap.hasNonNull("lastUsedMs") ? "unused since " + Table.time(overlap.path("lastUsedMs")) : "unused")
                + until;
    }

    /** Repeated rotations leave several previous secrets, and clients may still use the oldest. */
    static String validity(JsonNode overlap) {
        String first = Table.time(overlap.path("untilMs"));
        String last = Table.time(overlap.path("lastUntilMs"));
        return "valid until " + first
                + (first.equals(last) ? "" : " (secrets from later rotations until " + last + ")");
    }

    private static String creator(JsonNode token) {
        return token.path("madeBy").asText() + (token.path("makerGone").asBoolean() ? " (gone)" : "");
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
    private static String day(JsonNode token) {
        long lastUsedMs = token.path("lastUsedMs").asLong();
        return lastUsedMs == 0
                ? ""
                : LocalDate.ofEpochDay(TimeUnit.MILLISECONDS.toDays(lastUsedMs)).toString();
    }

    static String expiry(JsonNode token) {
        String time = Table.time(token.path("expiresMs"));
        return time.isEmpty() ? "never" : time + (token.path("expired").asBoolean() ? " (expired)" : "");
    }
}
