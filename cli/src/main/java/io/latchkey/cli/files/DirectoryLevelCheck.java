package io.latchkey.cli.files;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.KeyList;
import io.latchkey.server.api.config.NamespaceList;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Detects a source of {@code apply} whose top-level directories are not namespaces. */
record DirectoryLevelCheck(ApiClient client, Path directory, InputFiles given) {
    /** Hidden files, documentation and build scripts, which any directory may have. */
    private static final Pattern REPOSITORY_FILE = Pattern.compile(
            "\\.(?!env).*|.*\\.(?:md|adoc|rst|sh)|[A-Z][a-z]+file|(?:README|LICENSE|NOTICE|CHANGELOG|(?:CODE)?OWNERS)(?:\\.txt)?");

    private static final int KEYS_PER_PAGE = 10_000;

    /** @throws CliException if the directory that was zipped would become a new namespace */
    void rejectEnclosingFolder() throws InterruptedException {
        String folder = given.enclosingFolder();
        if (folder != null
                && given.files().keySet().stream().anyMatch(path -> path.indexOf('/') != path.lastIndexOf('/'))
                && !namespaces().contains(folder)) {
            throw new CliException("all files of " + directory + " are in the directory '" + folder
                    + "', which is not an existing namespace; nothing was changed. Extract the archive, and apply the"
                    + " directory whose subdirectories are the namespaces");
        }
    }

    private List<String> namespaces() throws InterruptedException {
        return client.get("/namespaces", NamespaceList.class).names();
    }

    /** @throws CliException if the directory resembles an existing namespace */
    void requireParentOfNamespaces(Set<String> subdirectories) throws InterruptedException {
        List<String> files = given.files().keySet().stream()
                .filter(path -> !REPOSITORY_FILE.matcher(path).matches())
                .toList();
        List<String> topLevel =
                files.stream().filter(path -> !path.contains("/")).toList();
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName())
                .replaceFirst("\\.zip$", "");
        for (String namespace : namespaces()) {
            // A repository is often named after one of the namespaces that it contains.
            boolean named = namespace.equals(name) && !subdirectories.contains(name);
            String evidence = named && !topLevel.isEmpty()
                    ? "it has that name and contains " + topLevel.get(0)
                    : matchingKey(namespace, named ? files : topLevel);
            if (evidence != null) {
                throw new CliException("cannot prune, because " + directory + " looks like the namespace '" + namespace
                        + "': " + evidence
                        + "; nothing was changed. If it is one namespace, apply its parent directory."
                        + " If its subdirectories are namespaces, add --owns "
                        + KeyName.shellQuote(String.join(",", subdirectories)));
            }
        }
    }

    /** Describes a file that is a key of the namespace, unless the namespace's subdirectory explains that key. */
    private @Nullable String matchingKey(String namespace, Collection<String> files) throws InterruptedException {
        Set<String> candidates = files.stream()
                .filter(path -> !given.files().containsKey(namespace + "/" + path))
                .map(KeyPathMapper::key)
                .collect(Collectors.toSet());
        String path = new KeyName(namespace, "").namespaceApiPath() + "/keys?limit=" + KEYS_PER_PAGE;
        try {
            for (KeyList.Key each : candidates.isEmpty()
                    ? List.<KeyList.Key>of()
                    : client.getAll(path, KeyList.class).keys()) {
                if (candidates.contains(each.key())) {
                    return "both contain " + each.key();
                }
            }
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) { // The namespace was deleted concurrently.
                throw e;
            }
        }
        return null;
    }
}
