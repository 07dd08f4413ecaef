package io.latchkey.cli.files;

import io.latchkey.cli.config.RemoteValues;
import io.latchkey.cli.config.Rollout;
import io.latchkey.cli.config.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        description = {
            "Compare two namespaces, or a namespace and local files.",
            "The namespaces can be in different clusters. An argument that starts with . or /, or ends with"
                    + " .zip, is a local path."
        },
        footer = {
            "  latchkey diff orders-test orders",
            "  latchkey diff orders orders --at 2026-11-27T03:00:00Z",
            "  latchkey diff orders ./config/orders",
            "  latchkey diff orders orders --to-api https://config.example:8080 --brief",
            "",
            "Exit codes: 0 no differences, 1 differences or failure, 2 usage error, 3 not found, 5 no server"
                    + " reachable."
        })
public final class DiffCommand extends ClientCommand {
    @Mixin
    private final ApiOptions api = new ApiOptions();

    @Mixin
    private final CopyCommand.OtherCluster other = new CopyCommand.OtherCluster();

    @Parameters(index = "0", paramLabel = "OLD", description = "NAMESPACE, NAMESPACE/FOLDER/, DIR or FILE.zip.")
    private String old = "";

    @Parameters(index = "1", paramLabel = "NEW", description = "Same forms as OLD.")
    private String now = "";

    @Option(
            names = "--at",
            paramLabel = "RELEASE|TIME",
            description = "Use the values of the namespace OLD as of this release or time.")
    private String at = "";

    @Option(names = "--brief", description = "List only the names of the keys that differ.")
    private boolean brief;

    @Override
    protected String notFoundHint() {
        return KeyName.WHERE_TO_LOOK;
    }

    @Override
    protected int run() throws InterruptedException {
        SortedMap<String, byte[]> before = values(old, api.client(), at);
        SortedMap<String, byte[]> after = values(now, other.client(api), "");
        TreeSet<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        int different = 0;
        for (String key : keys) {
            byte[] one = before.get(key);
            byte[] two = after.get(key);
            if (!Arrays.equals(one, two)) {
                different++;
                show(key, one, two);
            }
        }
        return different == 0 ? 0 : 1;
    }

    private SortedMap<String, byte[]> values(String place, ApiClient client, String at) throws InterruptedException {
        boolean path = place.startsWith(".") || place.startsWith("/") || new File(place).isAbsolute();
        if (path || place.endsWith(ExportCommand.ZIP)) {
            if (!at.isEmpty()) {
                throw new CliException(ExitCode.USAGE, "--at requires a namespace, but " + place + " is a local path");
            }
            return InputFiles.read(Path.of(place)).values("files");
        }
        KeyName folder = ImportCommand.folder(place);
        RemoteValues values = RemoteValues.read(client, folder, at);
        Rollout active = at.isEmpty() ? Rollout.inProgress(client, folder) : null;
        if (active != null) {
            printNote(active.describe() + "; the comparison uses the published values");
        }
        return values.bytes();
    }

    private void show(String key, byte @Nullable [] before, byte @Nullable [] after) {
        String one = ValueFormatter.text(before);
        String two = ValueFormatter.text(after);
        if (brief || one == null || two == null) {
            String sign = before == null ? "+ " : after == null ? "- " : "~ ";
            out().println(sign + key);
            return;
        }
        ValueFormatter.diff(
                        before == null ? "/dev/null" : old + " " + key,
                        one,
                        after == null ? "/dev/null" : now + " " + key,
                        two)
                .forEach(out()::println);
        if (ValueFormatter.lines(one).equals(ValueFormatter.lines(two))) { // Only the line endings differ.
            out().println("~ " + key + " (line endings)");
        }
    }
}
