package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.PastTime;
import io.latchkey.cli.support.Table;
import io.latchkey.server.audit.AuditRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "audit",
        description = "Show the audit log, newest first.",
        footer = {
            "  latchkey audit",
            "  latchkey audit --since 2d --actor ann",
            "  latchkey audit orders/pool.max",
            "  latchkey audit orders --action delete --since 2026-11-27 --until '2026-11-28 09:00'",
            "  latchkey audit --since 1h -o json | jq -c '.records[]'",
            "",
            "SOURCE is http, client port or server. CLIENT identifies the endpoint or library; its text in"
                    + " parentheses is reported by the client and is not verified."
        })
public final class AuditCommand extends AdminCommand {
    private static final int LIMIT_MAX = 10_000;

    private static final String HOW = " Accepts an age (2d) or a local time ('2026-11-27 18:30' or 2026-11-27).";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show records at or after this time." + HOW + " Default: all retained records.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Show records up to this time." + HOW)
    private @Nullable String until;

    @Parameters(
            arity = "0..1",
            paramLabel = "KEY",
            description =
                    "Show only changes to this key, NAMESPACE or NAMESPACE/PREFIX/, including approvals, settings and"
                            + " gray releases.")
    private @Nullable String key;

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            description =
                    "Filter by the ACTION column, for example make, change, delete, promote, abort or 'force release'.")
    private @Nullable String action;

    @Option(
            names = "--actor",
            paramLabel = "NAME",
            description = "Filter by user, by the name of an access token, or by 'token ID'.")
    private @Nullable String principal;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of records, 1 to 10000. Default: ${DEFAULT-VALUE}.")
    private int limit = 100;

    @Option(names = "--before", paramLabel = "N", description = "List only records with a number below N.")
    private @Nullable Long before;

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (limit < 1 || limit > LIMIT_MAX) {
            throw usageError("--limit must be between 1 and " + LIMIT_MAX + ", but is " + limit);
        }
        String query = "?limit=" + limit
                + (since == null ? "" : "&since=" + parseTimeMs(since, false))
                + (until == null ? "" : "&until=" + parseTimeMs(until, true))
                + with("who", principal)
                + (before == null ? "" : "&before=" + before)
                + with("action", action)
                + with("key", key == null ? null : KeyName.parsePrefix(key).toString());
        JsonNode answer = queryNode("/access/audit" + query);
        Table table = Table.of("TIME=timeMs, USER=who, ADDRESS=from, SOURCE=door, ACTION, TARGET, RESULT, CLIENT=way")
                .with(
                        "USER",
                        record -> record.path("who").asText()
                                + inParentheses(record.path("whoName").asText()))
                .with("TARGET", AuditCommand::target)
                .with("RESULT", AuditCommand::result)
                .with("CLIENT", AuditCommand::channel);
        CommandResult records = new CommandResult(answer, table.rows(answer.path("records")));
        if (answer.has("next")) {
            return records.withNote("older records exist; raise --limit, or list them with --before "
                    + answer.path("next").asText());
        } else if (asJson() || !answer.path("records").isEmpty()) {
            return records;
        }
        return records.withNote(
                action == null || AuditRecord.ACTIONS.contains(action)
                        ? "no matching records; auditing starts when the first user is created"
                        : "no records with action '" + action + "'; valid actions: "
                                + String.join(", ", AuditRecord.ACTIONS));
    }

    /** Adds the name of a token, or the keys that neither the target nor the detail names. */
    private static String target(JsonNode record) {
        String target = record.path("target").asText();
        JsonNode keys = record.path("keys");
        if (keys.isEmpty() || target.contains("/")) {
            return target + inParentheses(record.path("targetName").asText());
        }
        return target
                + inParentheses(keys.get(0).asText() + (keys.size() > 1 ? " and " + (keys.size() - 1) + " more" : ""));
    }

    private static String inParentheses(String text) {
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private static String result(JsonNode record) {
        String detail = record.path("detail").asText();
        return record.path("result").asText() + (detail.isEmpty() ? "" : ": " + detail);
    }

    private static String channel(JsonNode record) {
        return record.path("way").asText() + inParentheses(record.path("says").asText());
    }

    private static String with(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + KeyName.encode(value);
    }

    /** @param end whether a date without a time means the end of that day */
    private long parseTimeMs(String text, boolean end) {
        try {
            PastTime time = new PastTime.Converter().convert(text);
            return end && !text.contains(":") ? time.lastMs() : time.firstMs();
        } catch (TypeConversionException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }
}
