package io.latchkey.cli.files;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.Json;
import io.latchkey.client.internal.config.SharedMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A directory whose files mirror keys. Each file is recorded in a manifest before it is created, so that no other file
 * is ever deleted, even after a crash.
 *
 * <p>A release changes its files atomically. Obstacles are checked first and the new contents are staged. The manifest
 * then records the pending operations, so that the next process completes them after a crash.
 */
final class DirectoryMirror implements MirroredFiles {
    private static final String MANIFEST = ".latchkey-sync.json";
    private static final int FORMAT = 1;

    private final DirectoryWriter folder;
    private final StagingDirectory stage;
    private final String source;
    private final boolean overwrite;
    private final Consumer<String> output;
    private String skipped = "";
    private final TreeSet<String> files = new TreeSet<>();
    private final TreeSet<String> folders = new TreeSet<>();
    /** The destinations of the staged contents, by number. */
    private final List<String> stagedPaths = new ArrayList<>();

    private final Set<String> pendingDeletions = new TreeSet<>();
    private boolean resumed;
    /** The file contents known to this process. */
    private final Map<String, FileContent> written = new HashMap<>();

    /** The values of the last update, or null if the next one must examine all files. */
    private @Nullable SharedMap<String, FileContent> mirrored;

    private boolean recheck;

    /** The contents by path, and the paths to delete. */
    private record Plan(SortedMap<String, FileContent> wanted, List<String> gone) {}

    private DirectoryMirror(Path root, String source, boolean overwrite, Consumer<String> output) throws IOException {
        this.folder = new DirectoryWriter(root);
        this.stage = new StagingDirectory(root, folder);
        this.source = source;
        this.overwrite = overwrite;
        this.output = output;
    }

    /**
     * @param source the mirrored keys, which must stay the same for a directory
     * @param overwrite whether files created by others may be replaced
     * @param output receives a message for each key that cannot be a file here
     */
    static DirectoryMirror open(Path root, String source, boolean overwrite, Consumer<String> output)
            throws IOException {
        DirectoryMirror mirror = new DirectoryMirror(root, source, overwrite, output);
        Path list = root.resolve(MANIFEST);
        if (Files.exists(list)) {
            mirror.read(root, Files.readString(list));
        }
        mirror.resumed = mirror.finish();
        return mirror;
    }

    /** Returns whether the directory has been synchronized before. */
    static boolean exists(Path root) {
        return Files.exists(root.resolve(MANIFEST));
    }

    private void read(Path root, String text) {
        JsonNode json;
        try {
            json = Json.mapper().readTree(text);
        } catch (JsonProcessingException e) {
            throw new CliException(root.resolve(MANIFEST) + " is corrupt; delete it and run again with --overwrite");
        }
        if (!json.path("source").asText().equals(source)) {
            throw new CliException(root + " is synchronized with "
                    + json.path("source").asText() + ", not " + source + "; use a separate directory for each source");
        }
        json.path("files").forEach(path -> files.add(path.asText()));
        json.path("folders").forEach(path -> folders.add(path.asText()));
        json.path("coming").forEach(path -> stagedPaths.add(path.asText()));
        json.path("going").forEach(path -> pendingDeletions.add(path.asText()));
    }

    private void save() throws IOException {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("v", FORMAT).put("source", source);
        files.forEach(json.putArray("files")::add);
        folders.forEach(json.putArray("folders")::add);
        if (!stagedPaths.isEmpty() || !pendingDeletions.isEmpty()) {
            stagedPaths.forEach(json.putArray("coming")::add);
            pendingDeletions.forEach(json.putArray("going")::add);
        }
        folder.write(MANIFEST, json.toPrettyString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Path stage(Path directory, SharedMap<String, FileContent> values) throws IOException {
        open(directory, source, false, ignored -> {}).update(values);
        Files.deleteIfExists(directory.resolve(MANIFEST));
        return directory;
    }

    @Override
    public boolean isResumed() {
        return resumed;
    }

    @Override
    public boolean isEmpty() {
        return files.isEmpty();
    }

    @Override
    public List<String> keys() {
        return files.stream().filter(folder::exists).map(KeyPathMapper::key).toList();
    }

    @Override
    public void recheck() {
        recheck = true;
    }

    @Override
    public List<String> update(SharedMap<String, FileContent> values) throws IOException {
        Plan known = planChanges(values);
        mirrored = null;
        recheck = false;
        Plan plan = known == null ? planAll(values) : known;
        List<String> changed = write(plan.wanted(), plan.gone());
        plan.gone().forEach(written::remove);
        mirrored = values;
        return changed;
    }

    private Plan planAll(SharedMap<String, FileContent> values) throws IOException {
        SortedMap<String, FileContent> wanted = toPaths(values);
        return new Plan(
                wanted, files.stream().filter(path -> !wanted.containsKey(path)).toList());
    }

    /** Plans only the keys that have changed. Returns null if other files may have to change too. */
    private @Nullable Plan planChanges(SharedMap<String, FileContent> values) throws IOException {
        SharedMap<String, FileContent> before = mirrored;
        if (before == null) {
            return null;
        }
        SortedMap<String, FileContent> wanted = new TreeMap<>();
        List<String> gone = new ArrayList<>();
        SortedSet<String> keys = new TreeSet<>(values.differences(before));
        for (String key : keys) {
            FileContent content = values.get(key);
            boolean isNew = !before.containsKey(key);
            String path = isNew || written.containsKey(key) ? key : KeyPathMapper.folderValuePath(key);
            // On a case-insensitive file system, the path of a new key also exists if another key has it.
            boolean asExpected = isNew ? !folder.exists(path) : written.containsKey(path) && folder.isFile(path);
            if (!asExpected || ((isNew || content == null) && affectsOthers(key, before, values))) {
                return null;
            } else if (content == null) {
                gone.add(path);
            } else {
                wanted.put(path, content);
            }
        }
        boolean usable = folder.removeUnwritable(wanted, List.of()).isEmpty()
                && ((!recheck && !keys.isEmpty()) || areFilesIntact());
        return usable ? new Plan(wanted, gone) : null;
    }

    /** Returns whether adding or deleting a key can move the file of another, or make room for a skipped one. */
    private boolean affectsOthers(String key, Map<String, FileContent> before, Map<String, FileContent> after) {
        return !skipped.isEmpty()
                || hasFilesUnder(key)
                || KeyPathMapper.folders(key).stream()
                        .anyMatch(above -> before.containsKey(above) || after.containsKey(above));
    }

    private boolean hasFilesUnder(String path) {
        String next = files.ceiling(path + "/");
        return next != null && next.startsWith(path + "/");
    }

    /** Also restores the mode of secret files. */
    private boolean areFilesIntact() throws IOException {
        for (Map.Entry<String, FileContent> one : written.entrySet()) {
            if (!folder.isFile(one.getKey())) {
                return false;
            } else if (one.getValue().isSecret()) {
                folder.restrictToOwner(one.getKey());
            }
        }
        return true;
    }

    /** Returns the paths that have changed. */
    private List<String> write(SortedMap<String, FileContent> wanted, List<String> gone) throws IOException {
        for (String path : gone) {
            folder.requireAccess(path);
        }
        SortedMap<String, FileContent> fresh = new TreeMap<>();
        List<String> added = new ArrayList<>();
        for (Map.Entry<String, FileContent> one : wanted.entrySet()) {
            String path = one.getKey();
            FileContent content = one.getValue();
            FileContent last = written.get(path);
            boolean known = last != null && last.hasSameBytes(content) && folder.exists(path);
            if (!known && !folder.hasContent(path, content.bytes())) {
                claim(path);
                fresh.put(path, content);
            } else if (content.isSecret()) {
                folder.restrictToOwner(path);
            }
            if (!files.contains(path)) {
                added.add(path);
            }
        }
        if (!added.isEmpty() || !fresh.isEmpty() || !gone.isEmpty()) {
            stage(fresh);
            pendingDeletions.addAll(gone);
            files.addAll(added);
            boolean sameFolders = !folders.addAll(fresh.keySet().stream()
                    .flatMap(path -> folder.missingAncestors(path).stream())
                    .toList());
            if (added.isEmpty() && gone.isEmpty() && fresh.size() == 1 && sameFolders && folder.isFile(MANIFEST)) {
                stage.moveIntoPlace(
                        0, stagedPaths.removeFirst()); // Atomic without the manifest, which lists every file.
                stage.clear();
            } else {
                save(); // This commits the change, whichever process completes it.
                finish();
            }
        }
        written.putAll(wanted);
        List<String> changed = new ArrayList<>(gone);
        changed.addAll(fresh.keySet());
        return changed;
    }

    /** Maps each value to its path. A directory that remains holds its key's value inside it. */
    private SortedMap<String, FileContent> toPaths(Map<String, FileContent> values) throws IOException {
        SortedMap<String, FileContent> paths = new TreeMap<>();
        KeyPathMapper.paths(values.keySet())
                .forEach((key, path) -> paths.put(path, values.getOrDefault(key, FileContent.EMPTY)));
        String unwritable = folder.removeUnwritable(paths, files);
        if (!unwritable.isEmpty() && !unwritable.equals(skipped)) {
            output.accept(unwritable);
        }
        skipped = unwritable;
        SortedMap<String, FileContent> placed = new TreeMap<>();
        for (Map.Entry<String, FileContent> one : paths.entrySet()) {
            String path = one.getKey();
            boolean stays = folder.isFolder(path) && !folder.hasOnly(path, files, folders);
            placed.put(stays ? KeyPathMapper.folderValuePath(path) : path, one.getValue());
        }
        preserveExistingCase(placed);
        return placed;
    }

    /** On a case-insensitive file system, a file keeps its name if its key changes only in case. */
    private void preserveExistingCase(SortedMap<String, FileContent> wanted) throws IOException {
        Map<String, String> old = new HashMap<>();
        files.stream()
                .filter(path -> !wanted.containsKey(path))
                .forEach(path -> old.put(DirectoryWriter.foldCase(path), path));
        List<String> renamed = old.isEmpty()
                ? List.of()
                : wanted.keySet().stream()
                        .filter(path -> old.containsKey(DirectoryWriter.foldCase(path)))
                        .toList();
        if (!renamed.isEmpty() && !folder.isCaseSensitive()) {
            renamed.forEach(path -> wanted.put(
                    old.getOrDefault(DirectoryWriter.foldCase(path), path),
                    wanted.getOrDefault(path, FileContent.EMPTY)));
            wanted.keySet().removeAll(renamed);
        }
    }

    /** @throws CliException if a foreign file is at the path or in its way */
    private void claim(String path) throws IOException {
        String inTheWay = folder.blockingAncestor(path);
        String there = inTheWay == null && folder.exists(path) && !folder.isFolder(path) ? path : inTheWay;
        // Users create an empty file to give it a specific owner or mode.
        boolean replaceable = inTheWay == null && (overwrite || folder.hasContent(path, new byte[0]));
        if (there != null && !files.contains(there) && !replaceable) {
            throw new CliException(there + " already exists and was not created by 'latchkey sync'; move it"
                    + (inTheWay == null ? " or pass --overwrite" : "") + "; nothing was changed");
        } else if (inTheWay == null) {
            folder.requireAccess(path);
        }
    }

    private void stage(SortedMap<String, FileContent> fresh) throws IOException {
        stage.clear();
        try {
            for (Map.Entry<String, FileContent> one : fresh.entrySet()) {
                stage.add(stagedPaths.size(), one.getKey(), one.getValue());
                stagedPaths.add(one.getKey());
            }
        } catch (IOException e) {
            stage.clear();
            throw e;
        }
    }

    /** Creates new files before deleting old ones, except where they need the same name. */
    private boolean finish() throws IOException {
        if (stagedPaths.isEmpty() && pendingDeletions.isEmpty()) {
            return false;
        }
        placeAll(false);
        for (String path : pendingDeletions) {
            stage.remove(path);
        }
        files.removeAll(pendingDeletions);
        for (String path : List.copyOf(folders.descendingSet())) { // Process nested directories first.
            if (!hasFilesUnder(path) && folder.deleteEmptyFolder(path)) {
                folders.remove(path);
            }
        }
        placeAll(true);
        stagedPaths.clear();
        pendingDeletions.clear();
        save();
        stage.clear();
        return true;
    }

    private void placeAll(boolean last) throws IOException {
        for (int i = 0; i < stagedPaths.size(); i++) {
            String path = stagedPaths.get(i);
            if (last || (!folder.isFolder(path) && folder.blockingAncestor(path) == null)) {
                stage.moveIntoPlace(i, path);
            }
        }
    }
}
