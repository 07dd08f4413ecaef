package io.latchkey.cli.files;

import io.latchkey.cli.config.publish.Rollout;
import io.latchkey.cli.config.value.PropertyPreview;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.config.format.PropertyDiff;
import io.latchkey.server.config.format.ValueFormat;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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
            "  latchkey diff orders/app.yaml ./app.yaml",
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

    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description =
                    "NAMESPACE, NAMESPACE/FOLDER/, DIR, FILE.zip or FILE. A FILE can also be compared with NAMESPACE/KEY.")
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
        String only = singleKey();
        Side first = read(old, api.client(), at, only);
        Side second = read(now, other.client(api), "", only);
        SortedMap<String, byte[]> before = first.values();
        SortedMap<String, byte[]> after = second.values();
        TreeSet<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        if (only != null) {
            keys.retainAll(Set.of(only));
        }
        int different = 0;
        for (String key : keys) {
            byte[] one = before.get(key);
            byte[] two = after.get(key);
            if (!Arrays.equals(one, two)) {
                different++;
                List<String> properties =
                        brief ? List.of() : (second.preview() != null ? second : first).properties(key, one, two);
                show(key, one, two, properties);
            }
        }
        return different == 0 ? 0 : 1;
    }

    /** @param preview null for local files, which have no declared formats */
    private record Side(
            SortedMap<String, byte[]> values,
            String prefix,
            @Nullable PropertyPreview preview) {
        List<String> properties(String key, byte @Nullable [] before, byte @Nullable [] after)
                throws InterruptedException {
            return preview == null
                    ? PropertyPreview.describe(PropertyDiff.between(key, ValueFormat.ofKey(key), before, after), true)
                    : preview.lines(prefix + key, before, after);
        }
    }

    private static boolean isLocal(String place) {
        File file = new File(place);
        return place.startsWith(".")
                || place.startsWith("/")
                || file.isAbsolute()
                || place.endsWith(ExportCommand.ZIP)
                || (!place.contains("/") && ValueFormat.ofKey(place) != ValueFormat.ANY && file.isFile());
    }

    private static boolean isFile(String place) {
        return isLocal(place) && InputFiles.isOneFile(Path.of(place));
    }

    /** Returns the last segment of the only key to compare, or null unless an argument is a single file. */
    private @Nullable String singleKey() {
        if (!isFile(old) && !isFile(now)) {
            return null;
        }
        String counterpart = isFile(now) ? old : now;
        String key =
                isLocal(counterpart) ? "" : KeyName.parsePrefix(counterpart).key();
        String name = key.substring(key.lastIndexOf('/') + 1);
        return name.isEmpty() ? new File(isFile(now) ? now : old).getName() : name;
    }

    private Side read(String place, ApiClient client, String at, @Nullable String only) throws InterruptedException {
        if (isLocal(place)) {
            if (!at.isEmpty()) {
                throw new CliException(ExitCode.USAGE, "--at requires a namespace, but " + place + " is a local path");
            }
            SortedMap<String, byte[]> files = new TreeMap<>();
            if (only != null && isFile(place)) {
                InputFiles.readOne(Path.of(place)).files().values().forEach(value -> files.put(only, value));
            } else {
                files.putAll(InputFiles.read(Path.of(place)).values("files"));
            }
            return new Side(files, "", null);
        }
        KeyName given = only == null ? ImportCommand.folder(place) : KeyName.parsePrefix(place);
        KeyName folder = new KeyName(
                given.namespace(), given.key().substring(0, given.key().lastIndexOf('/') + 1));
        String start = only == null ? "" : only;
        SortedMap<String, byte[]> values = new TreeMap<>();
        RemoteValues.read(client, new KeyName(folder.namespace(), folder.key() + start), at)
                .bytes()
                .forEach((rest, value) -> values.put(start + rest, value));
        if (only == null) {
            RemoteValues.checkReadPermission(client, folder, values.isEmpty(), this::printNote);
        } else if (!values.containsKey(only)) {
            RemoteValues.requireReadable(client, folder, List.of(only));
        }
        Rollout active = at.isEmpty() ? Rollout.inProgress(client, folder) : null;
        if (active != null) {
            printNote(active.describe() + "; the comparison uses the published values");
        }
        return new Side(values, folder.key(), new PropertyPreview(client, folder));
    }

    private void show(String key, byte @Nullable [] before, byte @Nullable [] after, List<String> properties) {
        String one = ValueFormatter.text(before);
        String two = ValueFormatter.text(after);
        if (brief || one == null || two == null || !properties.isEmpty()) {
            String sign = before == null ? "+ " : after == null ? "- " : "~ ";
            out().println(sign + key);
            properties.forEach(out()::println);
        }
        if (brief || one == null || two == null) {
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
