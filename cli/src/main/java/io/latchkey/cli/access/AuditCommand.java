package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.PastTime;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.access.AuditEntry;
import io.latchkey.server.api.access.AuditList;
import io.latchkey.server.audit.AuditRecord;
import java.util.List;
import java.util.Objects;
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
        AuditList answer = get("/access/audit" + query, AuditList.class);
        Table table = new Table("TIME", "USER", "ADDRESS", "SOURCE", "ACTION", "TARGET", "RESULT", "CLIENT");
        for (AuditEntry record : answer.records()) {
            table.row(
                    Table.time(record.timeMs()),
                    record.who() + inParentheses(record.whoName()),
                    record.from(),
                    record.door(),
                    record.action(),
                    target(record),
                    record.result() + (record.detail().isEmpty() ? "" : ": " + record.detail()),
                    Objects.toString(record.way(), "") + inParentheses(record.says()));
        }
        CommandResult records = new CommandResult(answer, table);
        if (answer.next() != null) {
            return records.withNote("older records exist; raise --limit, or list them with --before " + answer.next());
        } else if (asJson() || !answer.records().isEmpty()) {
            return records;
        }
        return records.withNote(
                action == null || AuditRecord.ACTIONS.contains(action)
                        ? "no matching records; auditing starts when the first user is created"
                        : "no records with action '" + action + "'; valid actions: "
                                + String.join(", ", AuditRecord.ACTIONS));
    }

    /** Adds the name of a token, or the keys that neither the target nor the detail names. */
    private static String target(AuditEntry record) {
        String target = record.target();
        List<String> keys = Objects.requireNonNullElse(record.keys(), List.of());
        if (keys.isEmpty() || target.contains("/")) {
            return target + inParentheses(record.targetName());
        }
        return target + inParentheses(keys.getFirst() + (keys.size() > 1 ? " and " + (keys.size() - 1) + " more" : ""));
    }

    private static String inParentheses(@Nullable String text) {
        return text == null ? "" : " (" + text + ")";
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
