package io.latchkey.cli.files;

import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.KeyName;
import io.latchkey.client.internal.config.SharedMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The destination of {@code latchkey sync}: one file if the source is a key, and otherwise a directory, which stays locked
 * until this is closed. Not thread-safe.
 */
final class SyncTarget implements AutoCloseable {
    private final String source;
    private final boolean overwrite;
    private final Consumer<String> notes;
    /** The keys already reported as not representable as files. */
    private final Set<String> skippedKeys = new HashSet<>();

    private Path dir;
    private KeyName from = new KeyName("", "");

    /** Null if a folder is mirrored, or if that is not known yet. */
    private @Nullable FileMirror single;

    /** The gray releases in the values that were last written. */
    private Map<String, Integer> gray = Map.of();

    /** The values for a directory, and those of the subscription that they were selected from. */
    private SharedMap<String, byte[]> selected = SharedMap.empty();

    private SharedMap<String, RemoteValues.Value> received = SharedMap.empty();

    /** Null until the directory has been created. */
    private @Nullable FolderLock lock;

    /** @param source the namespace, folder or key, as the user specified it */
    SyncTarget(String source, Path dir, boolean overwrite, Consumer<String> notes) {
        this.source = source;
        this.dir = dir;
        this.overwrite = overwrite;
        this.notes = notes;
    }

    String source() {
        return source;
    }

    Path dir() {
        return dir;
    }

    /** Returns the prefix that the names of the files omit. Known once the destination has been opened. */
    KeyName from() {
        return from;
    }

    /** Returns the destination for the case that the source is a single key. */
    private Path singleFile() {
        return Files.isDirectory(dir) ? dir.resolve(lastSegment()) : dir;
    }

    private String lastSegment() {
        String key = KeyName.parsePrefix(source).key();
        return key.substring(key.lastIndexOf('/') + 1);
    }

    boolean hasFiles() {
        return DirectoryMirror.exists(dir) || Files.isRegularFile(singleFile());
    }

    /**
     * Determines whether the source is a key or a folder. If the server lists neither, the existing files decide.
     *
     * @return false if it can still become either, so that opening would leave a directory where a key's file belongs
     */
    boolean resolve(ApiClient client, InstanceSubscription subscription) throws IOException, InterruptedException {
        KeyName name = KeyName.parsePrefix(source);
        String key = lastSegment();
        if (single != null || lock != null || key.isEmpty()) {
            return true;
        }
        Set<String> suffixes =
                new HashSet<>(RemoteValues.read(client, name).byKey().keySet());
        subscription.values().keySet().stream() // These include the keys that a gray release adds.
                .filter(each -> each.startsWith(name.key()))
                .forEach(each -> suffixes.add(each.substring(name.key().length())));
        if (suffixes.stream().anyMatch(suffix -> suffix.startsWith("/"))) {
            return true;
        } else if (!suffixes.contains("") && !hasFiles()) {
            subscription.confirmAbsence(client); // Fails if the key is merely hidden.
            return false;
        } else if (suffixes.contains("") || !DirectoryMirror.exists(dir)) {
            from = new KeyName(
                    name.namespace(), name.key().substring(0, name.key().length() - key.length()));
            Path file = singleFile().toAbsolutePath();
            single = new FileMirror(file, key, new GrayUndo(file, notes));
        }
        return true;
    }

    /** Requires that {@link #resolve} has returned true. */
    MirroredFiles open() throws IOException {
        if (single != null) { // Also applies if the key has been deleted.
            return single;
        }
        from = ImportCommand.folder(source);
        dir = Files.isDirectory(dir)
                ? dir.toRealPath()
                : dir; // Java cannot create a directory where a link to one exists.
        lock = lock == null ? FolderLock.acquire(dir, notes) : lock;
        return DirectoryMirror.open(dir, from.toString(), overwrite, notes);
    }

    /** Returns the marker file for a pending command. */
    Path markerFile(MirroredFiles mirror) {
        return mirror instanceof FileMirror one
                ? one.file().resolveSibling(".." + one.file().getFileName() + ".due")
                : dir.toAbsolutePath().resolve(ChangeHook.DUE);
    }

    /** Returns the values that become files, by their names under the source. */
    SharedMap<String, byte[]> values(InstanceSubscription subscription) throws IOException {
        if (single != null) {
            RemoteValues.Value value = subscription.values().get(from.key() + single.key());
            byte[] content = value == null ? single.undo.content() : value.bytes();
            if (value != null && subscription.isGray(from.key() + single.key())) {
                single.undo.begin();
            }
            return SharedMap.<String, byte[]>empty().with(Collections.singletonMap(single.key(), content));
        }
        Map<String, byte @Nullable []> changes = new HashMap<>();
        for (String key : new TreeSet<>(subscription.values().differences(received))) {
            if (!key.startsWith(from.key())) {
                continue;
            }
            String name = key.substring(from.key().length());
            RemoteValues.Value value = subscription.values().get(key);
            if (KeyPathMapper.isSyncable(name)) {
                changes.put(name, value == null ? null : value.bytes());
            } else if (skippedKeys.add(name)) {
                notes.accept("skipped key '" + name + "': its file name is reserved");
            }
        }
        received = subscription.values();
        selected = selected.with(changes);
        return selected;
    }

    /** Returns whether the source is a key without a value. */
    boolean isAbsentKey(InstanceSubscription subscription) {
        return single != null && !subscription.values().containsKey(from.key() + single.key());
    }

    /** Returns whether the source is a key without a value, whose file does not have its content from before a gray release. */
    boolean isDeletedKey(InstanceSubscription subscription) {
        return single != null && isAbsentKey(subscription) && single.undo.content() == null;
    }

    /** Returns whether the single file may have a gray value, possibly from a process that has crashed. */
    boolean mayBeGray() {
        return single != null && single.undo.isPending();
    }

    /** Applies the values of the subscription to the files. */
    void apply(
            ChangeApplier applier,
            MirroredFiles mirror,
            InstanceSubscription subscription,
            StagedCheck.Progress progress)
            throws IOException, InterruptedException {
        if (!subscription.grayVersions().entrySet().containsAll(gray.entrySet())) {
            applier.forgetPrevious(); // The values of a gray release that has ended must not return.
        }
        applier.apply(mirror, values(subscription), progress);
        gray = applier.isRejecting() ? gray : subscription.grayVersions();
        boolean absent = isAbsentKey(subscription);
        if (single != null && !applier.isRejecting() && (absent || !subscription.isGray(from.key() + single.key()))) {
            single.undo.end(!absent);
        }
    }

    @Override
    public void close() {
        if (lock != null) {
            lock.close();
        }
    }
}
