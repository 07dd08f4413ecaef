package io.latchkey.cli.config.read;

import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.ApprovalNames;
import io.latchkey.server.api.config.ReleaseDetail;
import io.latchkey.server.api.config.ReleaseHead;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "release",
        description = "Show the changes of one release.",
        footer = {
            "  latchkey release orders 12                    a diff for each key",
            "  latchkey release orders 12 -o json            with all values",
            "  latchkey rollback orders --release 12         undo only this release"
        })
public final class ShowReleaseCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
    private String namespace = "";

    @Parameters(index = "1", paramLabel = "N", description = "Release number; see 'latchkey releases'.")
    private int number;

    @Override
    protected String notFoundHint() {
        return "; see latchkey releases " + namespace;
    }

    @Override
    protected CommandResult execute() throws InterruptedException {
        KeyName name = KeyName.parsePrefix(namespace);
        ReleaseDetail release = client().get(name.namespaceApiPath() + "/releases/" + number, ReleaseDetail.class);
        ReleaseHead head = release.head();
        List<String> lines = new ArrayList<>();
        lines.add("release " + number + " of " + name.namespace() + ", " + Table.time(head.timeMs()) + ", by "
                + head.author() + (head.comment().isEmpty() ? "" : ": " + head.comment()));
        ApprovalNames approval = head.approval();
        if (!approval.draftedBy().isEmpty()) {
            String approvers = String.join(", ", approval.approvedBy());
            lines.add("drafted by " + String.join(", ", approval.draftedBy())
                    + (approvers.isEmpty() ? "" : ", approved by " + approvers));
        }
        if (!approval.overriddenBy().isEmpty()) {
            lines.add((Boolean.FALSE.equals(approval.reviewBypassed()) ? "rollout" : "review") + " bypassed by "
                    + approval.overriddenBy());
        }
        for (ReleaseDetail.Difference each : release.changes()) {
            lines.addAll(difference(name.namespace() + "/" + each.change().key(), each.before(), each.after()));
        }
        return new CommandResult(release, lines);
    }

    private static List<String> difference(String key, ReleaseDetail.Side before, ReleaseDetail.Side after) {
        return !before.content().isBinary() && !after.content().isBinary() && before.kept() && after.kept()
                ? ValueFormatter.diff(
                        key + " version " + before.version(),
                        before.content(),
                        key + " version " + after.version(),
                        after.content())
                : List.of(key + ": " + describeValue(before) + " -> " + describeValue(after));
    }

    private static String describeValue(ReleaseDetail.Side value) {
        if (!value.kept()) {
            return "version " + value.version() + " (no longer retained)";
        }
        byte[] bytes = value.content().bytes();
        return bytes != null ? bytes.length + " bytes" : "no value";
    }
}
