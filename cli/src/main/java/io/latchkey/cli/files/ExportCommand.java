package io.latchkey.cli.files;

import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.migration.ApolloArchive;
import io.latchkey.cli.migration.NacosExport;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.NamespaceFormats;
import io.latchkey.server.api.config.NamespaceList;
import io.latchkey.server.config.split.FileFormat;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        description = {
            "Export keys to files, or all data for ZooKeeper.",
            "Values are written byte for byte. The key db/url becomes the file url in the directory db.",
            "With --format, the destination is one file that contains all keys.",
            "New files are readable only by their owner. Existing files keep their mode."
        },
        footer = {
            "  latchkey export orders                        to the directory orders",
            "  latchkey export orders orders.zip",
            "  latchkey export orders --format yaml          to the file orders.yaml",
            "  latchkey export orders/db/ backup/db --at 12  as of release 12",
            "  latchkey export orders nacos.zip --for nacos",
            "  latchkey export orders apollo.zip --for apollo --as orders/PRO",
            "  latchkey export zookeeper /var/lib/zookeeper"
        })
public final class ExportCommand extends ClientCommand {
    static final String ZIP = ".zip";

    @Mixin
    private final ApiOptions api = new ApiOptions();

    @Parameters(
            index = "0",
            paramLabel = "NAMESPACE",
            arity = "0..1",
            description = "Namespace to export, or NAMESPACE/FOLDER/ for the keys under a prefix.")
    private @Nullable String namespace;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR|FILE",
            description =
                    "Destination, or - to write one key or the file of --format to standard output. Default: a directory named after the namespace.")
    private @Nullable Path to;

    @Option(names = "--at", paramLabel = "RELEASE|TIME", description = "Export the values as of this release or time.")
    private String at = "";

    @Option(names = "--prune", description = "Delete files in DIR that no longer have a key.")
    private boolean prune;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Write one file in this format: " + FileFormat.NAMES + ".")
    private @Nullable FileFormat format;

    @Option(
            names = "--for",
            paramLabel = "nacos|apollo",
            description = "Write a zip archive for import into the Nacos console or the Apollo portal.")
    private @Nullable ExportFormat reader;

    @Option(
            names = "--as",
            paramLabel = "APPLICATION/ENVIRONMENT",
            description =
                    "Target application and environment in Apollo, optionally followed by /CLUSTER and /NAMESPACE.")
    private String as = "";

    /** The intended consumer of an export. */
    enum ExportFormat {
        nacos,
        apollo
    }

    @Override
    protected String notFoundHint() {
        return KeyName.WHERE_TO_LOOK;
    }

    @Override
    protected int run() throws InterruptedException {
        if (namespace == null) {
            throw usageError("specify a namespace, or 'zookeeper' to export all data in ZooKeeper's format");
        }
        KeyName from = KeyName.parsePrefix(namespace);
        if (format != null && (reader != null || prune)) {
            throw usageError("--format cannot be combined with --for or --prune");
        } else if (reader != null) {
            return writeFor(reader, from);
        }
        FileFormat single = format;
        if (to != null && to.toString().equals("-")) {
            if (prune) {
                throw usageError("--prune requires a directory, but - is standard output");
            }
            SingleFileExport export = new SingleFileExport(
                    api.client(), single == null ? from : ImportCommand.folder(namespace), this::printNote);
            out().printExact(
                            single == null
                                    ? export.onlyValue(at)
                                    : export.join(single, at).text());
            return ExitCode.OK;
        } else if (single != null) {
            Path file = to == null ? Path.of(from.namespace() + "." + single.externalName()) : to;
            int count = new SingleFileExport(api.client(), ImportCommand.folder(namespace), this::printNote)
                    .write(file, single, at);
            out().println("exported " + count + (count == 1 ? " property of " : " properties of ") + from + " to "
                    + file);
            return ExitCode.OK;
        }
        Path target = to == null ? Path.of(from.namespace()) : to;
        ApiClient client = api.client();
        SortedMap<String, byte[]> values = RemoteValues.read(client, from, at).bytes();
        RemoteValues.checkReadPermission(client, from, values.isEmpty(), this::printNote);
        if (values.keySet().stream().anyMatch(rest -> rest.isEmpty() || rest.startsWith("/"))) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the source must be a namespace or end with a slash; specify '" + from
                            + "/' for the keys under it, or read one key with 'latchkey get'");
        }
        SortedMap<String, byte[]> files = new TreeMap<>();
        KeyPathMapper.paths(values.keySet())
                .forEach((key, path) -> files.put(path, values.getOrDefault(key, new byte[0])));
        try {
            if (target.toString().endsWith(ZIP)) {
                KeyPathMapper.writeArchive(target, KeyPathMapper.MARK, files);
                out().println("exported " + files.size() + " keys of " + from + " to " + target);
            } else {
                noteIfNamedLikeFile(target);
                write(client, from, target, files);
            }
        } catch (IOException e) {
            throw new CliException("cannot write to " + target + ": " + IoErrorMessages.describe(e));
        }
        return ExitCode.OK;
    }

    private void noteIfNamedLikeFile(Path directory) {
        FileFormat named = FileFormat.ofFile(String.valueOf(directory.getFileName()));
        if (to != null && named != null && !Files.isDirectory(directory)) {
            printNote("exporting to " + directory + " as a directory; to write one file, pass --format "
                    + named.externalName());
        }
    }

    private int writeFor(ExportFormat reader, KeyName from) throws InterruptedException {
        if (to == null || !to.toString().endsWith(ZIP) || !from.key().isEmpty()) {
            throw usageError("--for requires a whole namespace and a zip file: latchkey export " + from.namespace()
                    + " FILE.zip --for " + reader);
        } else if (reader == ExportFormat.apollo && !at.isEmpty()) {
            throw usageError("--at cannot be combined with --for apollo");
        }
        CompatExport export = new CompatExport(api.client(), from, this::printNote);
        SortedMap<String, byte[]> files = reader == ExportFormat.nacos
                ? export.forNacos(at)
                : export.forApollo(ApolloArchive.ApolloLocation.parse(as));
        try {
            KeyPathMapper.writeArchive(to, "", files);
        } catch (IOException e) {
            throw new CliException("cannot write to " + to + ": " + IoErrorMessages.describe(e));
        }
        long written = files.keySet().stream()
                .filter(path -> !path.endsWith(".metadata") && !path.endsWith(".metadata.yml"))
                .count();
        out().println(to + " has " + written
                + (reader == ExportFormat.nacos
                        ? " data IDs of " + from + "; import it into a namespace in the Nacos console"
                        : " Apollo namespaces; import it in the Apollo portal and release them there"));
        return ExitCode.OK;
    }

    private void write(ApiClient client, KeyName from, Path target, SortedMap<String, byte[]> values)
            throws IOException, InterruptedException {
        List<String> others = new ArrayList<>(
                Files.isDirectory(target) ? InputFiles.read(target).files().keySet() : List.of());
        DirectoryWriter folder = new DirectoryWriter(target);
        String leftOut = folder.removeUnwritable(values, others);
        if (!leftOut.isEmpty()) {
            printNote(leftOut);
        }
        SortedMap<String, byte[]> files = new TreeMap<>();
        values.forEach((path, value) -> files.put(folder.targetPath(path), value));
        others.removeAll(files.keySet());
        Set<String> keys = files.keySet().stream().map(KeyPathMapper::key).collect(Collectors.toSet());
        if (prune) {
            RemoteValues.requirePrunable(
                    client, from, others.stream().map(KeyPathMapper::key).toList());
        }
        int stale = 0;
        for (String other : others) {
            boolean moved = keys.contains(KeyPathMapper.key(other)); // This key was a file and is now a folder.
            stale += moved ? 0 : 1;
            if (moved || prune) {
                folder.delete(other);
            }
        }
        List<String> unwritable =
                files.keySet().stream().filter(KeyPathMapper::hasIgnoredName).toList();
        if (!unwritable.isEmpty()) {
            printNote("'latchkey import' will skip "
                    + String.join(", ", unwritable.stream().limit(5).toList()) + (unwritable.size() > 5 ? ", ..." : "")
                    + " because of their file names; export to a zip archive to preserve them");
        }
        int written = 0;
        for (var file : files.entrySet()) {
            written += folder.write(file.getKey(), file.getValue()) ? 1 : 0;
        }
        out().println("exported " + files.size() + " keys of " + from + " to " + target + ", " + written + " changed"
                + (prune && stale > 0 ? ", " + stale + " deleted" : ""));
        if (!prune && stale > 0) {
            printNote("the directory contains " + stale + " other files, such as " + others.get(0)
                    + ", which 'latchkey import' would publish as keys; --prune deletes them");
        }
    }

    /** Exports namespaces in the import formats of other configuration centers. */
    private record CompatExport(ApiClient client, KeyName from, Consumer<String> output) {
        SortedMap<String, byte[]> forNacos(String at) throws InterruptedException {
            Map<String, String> formats = new TreeMap<>();
            client.get(from.namespaceApiPath() + "/formats", NamespaceFormats.class)
                    .declarations()
                    .forEach((key, declared) -> formats.put(key, Objects.requireNonNullElse(declared.format(), "any")));
            return NacosExport.write(RemoteValues.read(client, from, at).bytes(), formats, output);
        }

        SortedMap<String, byte[]> forApollo(ApolloArchive.ApolloLocation as) throws InterruptedException {
            SortedMap<String, Map<String, String>> found = new TreeMap<>();
            String base = from.namespace();
            if (!as.name().isEmpty()) {
                found.put(as.name(), items(base, as.name()));
            } else {
                for (String name :
                        client.get("/namespaces", NamespaceList.class).names()) {
                    if (name.startsWith(base + "+")) {
                        found.put(name.substring(base.length() + 1), items(name, name.substring(base.length() + 1)));
                    }
                }
                // The list omits the namespaces that the caller may not read.
                RemoteValues.checkReadPermission(client, new KeyName(base + "+*", ""), false, output);
                found.put("application", items(base, "application"));
                RemoteValues.read(client, from, "").bytes().forEach((key, value) -> {
                    if (!key.contains("/") && ApolloArchive.isDocument(key)) {
                        found.putIfAbsent(key, ApolloArchive.document(value));
                    }
                });
            }
            RemoteValues.checkReadPermission(client, from, false, output);
            return new ApolloArchive(as.application(), as.environment(), as.cluster(), found).files();
        }

        /** Returns the items as applications would receive them, because values may be properties files. */
        private Map<String, String> items(String namespace, String name) throws InterruptedException {
            String requested = ApolloArchive.isDocument(name) ? name : "application";
            Map<String, String> items;
            try {
                items = client.getApolloItems("/configfiles/published/" + KeyName.encode(namespace) + "/default/"
                        + KeyName.encode(requested));
            } catch (CliException e) {
                throw e.exitCode() == ExitCode.NOT_FOUND
                        ? new CliException(
                                ExitCode.NOT_FOUND,
                                "namespace '" + namespace
                                        + "' not found, or Apollo support is disabled on the server (http.adapters: [apollo])")
                        : e;
            }
            return items;
        }
    }
}
