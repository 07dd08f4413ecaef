package io.latchkey.cli.cluster;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ConfirmationOption;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.locks.ClearLocksRequest;
import io.latchkey.server.api.locks.ClearLocksResponse;
import io.latchkey.server.api.memory.FreeMemoryRequest;
import io.latchkey.server.api.memory.FreedMemory;
import io.latchkey.server.api.memory.MemoryUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "memory",
        description = "Show what uses the memory of a server; 'free' purges deleted keys and old versions.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {MemoryCommand.Free.class, MemoryCommand.Clear.class},
        footer = {
            "  latchkey memory",
            "  latchkey memory free --dry-run",
            "  latchkey memory free orders --old-versions"
        })
public final class MemoryCommand extends ApiCommand {
    private static final int ROWS_MAX = 20;

    @Override
    protected CommandResult execute() throws InterruptedException {
        MemoryUsage memory = client().get("/memory", MemoryUsage.class);
        List<String> lines = new ArrayList<>();
        lines.add("Data: " + usage(memory.dataBytes(), memory.dataBytesMax()) + ". Namespaces use "
                + size(memory.namespaceBytes()) + "; sessions, locks and ephemeral znodes use "
                + size(memory.sessionScopedBytes()) + ".");

        Table namespaces =
                new Table("NAMESPACE", "TOTAL", "CURRENT", "OLD VERSIONS", "DELETED", "DRAFTS", "GRAY", "OF LIMIT");
        add(lines, namespaces, memory.namespaces(), each -> new String[] {
            each.namespace(),
            size(each.bytes()),
            size(each.currentBytes()),
            size(each.oldVersionBytes()),
            size(each.deletedBytes()),
            size(each.draftBytes()),
            size(each.grayBytes()),
            each.percentOfLimit() + "%"
        });
        add(lines, new Table("OTHER ZNODES", "TOTAL"), memory.znodes(), each ->
                new String[] {each.path(), size(each.bytes())});
        add(lines, new Table("SCOPE", "TOTAL", "MINIMUM HOLDS"), memory.scopes(), each ->
                new String[] {each.path(), size(each.bytes()), size(each.minHoldBytes())});
        Table accounts = new Table("SERVER " + memory.serverId(), "IN USE", "LIMIT", "REJECTED", "PURPOSE");
        add(lines, accounts, memory.accounts(), each -> new String[] {
            each.account(), size(each.bytes()), size(each.bytesMax()), String.valueOf(each.rejections()), each.purpose()
        });
        return new CommandResult(memory, lines);
    }

    private static <T> void add(List<String> lines, Table table, List<T> entries, Function<T, String[]> row) {
        if (entries.isEmpty()) {
            return;
        }
        for (int i = 0; i < Math.min(ROWS_MAX, entries.size()); i++) {
            table.row(row.apply(entries.get(i)));
        }
        lines.add("");
        lines.addAll(table.lines());
        if (entries.size() > ROWS_MAX) {
            lines.add("(the " + ROWS_MAX + " largest; JSON output lists more)");
        }
    }

    private static String usage(long used, long max) {
        return size(used) + " of " + size(max) + " (" + used * 100 / Math.max(1, max) + "%)";
    }

    private static String size(long bytes) {
        if (bytes < 1_000) {
            return bytes + " B";
        }
        return bytes < 1_000_000 ? bytes / 1_000 + " KB" : String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
    }

    @Command(
            name = "clear",
            description =
                    "End the minimum holds of all locks under a prefix. Skips holders, waiters and running lock-delays.",
            footer = {
                "  latchkey memory clear mail/message --reason 'one lock per message'",
                "  latchkey memory clear 'order-*' --reason 'one lock per order'"
            })
    static final class Clear extends AdminCommand {
        @Parameters(
                paramLabel = "PREFIX",
                description = "Scope, full lock name or path under /locks. A final * matches the rest of a segment.")
        private String prefix = "";

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                required = true,
                description = "Reason for the audit log. 1 to 500 characters.")
        private String reason = "";

        @Option(names = "--with-data", description = "Also delete counters, latches, barriers and semaphore limits.")
        private boolean withData;

        @Option(
                names = {"-y", "--yes"},
                description = "Do not prompt for confirmation.")
        private boolean confirmed;

        @Override
        protected CommandResult execute() throws InterruptedException {
            if (!confirmed) {
                confirm("end all minimum holds" + (withData ? " and delete all data" : "") + " under " + prefix
                        + "? The work that they protect can then run again.");
            }
            ClearLocksRequest body = new ClearLocksRequest(prefix.replaceFirst("^/locks/", ""), reason, withData);
            long minHolds = 0;
            long znodes = 0;
            ClearLocksResponse step;
            do {
                step = send("POST", "/locks/clear", body, ClearLocksResponse.class);
                minHolds += step.minHolds();
                znodes += step.znodes();
            } while (step.more());
            record Cleared(long minHolds, long znodes) {}
            return new CommandResult(
                    new Cleared(minHolds, znodes),
                    "Minimum holds ended: " + minHolds + ". Znodes deleted: " + znodes + ".");
        }
    }

    @Command(
            name = "free",
            description = {
                "Free memory immediately by purging deleted keys and what deleted namespaces have left.",
                "Purged keys and versions cannot be restored. Current values, drafts and gray releases are not changed."
                        + " If the command is interrupted, run it again."
            },
            footer = {
                "  latchkey memory free --dry-run               show how much would be freed",
                "  latchkey memory free orders --old-versions   keep only the current values of one namespace"
            })
    static final class Free extends AdminCommand {
        @Parameters(
                paramLabel = "NAMESPACE",
                arity = "0..1",
                description = "Namespace to purge. Default: all namespaces.")
        private @Nullable String namespace;

        @Option(
                names = "--old-versions",
                description = "Also purge old versions of existing keys, and old release records.")
        private boolean oldVersions;

        @Mixin
        private final ConfirmationOption confirmation = new ConfirmationOption();

        @Override
        protected CommandResult execute() throws InterruptedException {
            FreedMemory planned = free(true);
            String what = size(planned.freedBytes()) + " of deleted keys" + (oldVersions ? " and old versions" : "")
                    + " in " + (namespace == null ? "all namespaces" : "namespace " + namespace);
            if (planned.freedBytes() == 0) {
                return report(planned, "Nothing to purge.");
            } else if (confirmation.dryRun()) {
                return report(planned, "Would purge " + what + ". Purged data cannot be restored.");
            }
            confirmation.require(this, "permanently purge " + what + "? This cannot be undone.");
            FreedMemory done = free(false);
            return report(
                    done,
                    "Freed " + size(done.freedBytes()) + ". Data: " + usage(done.dataBytes(), done.dataBytesMax())
                            + ".");
        }

        private FreedMemory free(boolean dryRun) throws InterruptedException {
            return send(
                    "POST", "/memory/free", new FreeMemoryRequest(namespace, oldVersions, dryRun), FreedMemory.class);
        }

        private CommandResult report(FreedMemory result, String summary) {
            long old = result.oldVersionBytes();
            return new CommandResult(
                    result,
                    oldVersions || old == 0
                            ? summary
                            : summary + " Add --old-versions to free " + size(old) + " of old versions.");
        }
    }
}
