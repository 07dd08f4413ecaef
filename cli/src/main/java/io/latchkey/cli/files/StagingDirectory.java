package io.latchkey.cli.files;

import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** New contents of files, by numbers, until all are there. Then each takes its place at once, without needing room. */
final class StagingDirectory {
    static final String NAME = ".latchkey-sync.new";

    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

    private final DirectoryWriter folder;
    private final Path root;
    private final Path stage;

    StagingDirectory(Path root, DirectoryWriter folder) {
        this.folder = folder;
        this.root = root;
        this.stage = root.resolve(NAME);
    }

    /** @param path where it will be; it gets owner, group and permissions of the file there */
    void add(int number, String path, byte[] value) throws IOException {
        if (!Files.isDirectory(stage)) {
            Files.createDirectories(stage);
            PosixFileAttributeView view = view(stage);
            if (view != null) {
                view.setPermissions(PRIVATE); // they may be secrets
            }
        }
        write(stage.resolve(Integer.toString(number)), value, root.resolve(path));
    }

    /** Writes a file that is to replace another one: it gets owner, group and permissions of that. */
    static void write(Path fresh, byte[] value, Path there) throws IOException {
        PosixFileAttributeView old = Files.isRegularFile(there) ? view(there) : null;
        PosixFileAttributeView view = view(fresh);
        if (old == null || view == null) {
            Files.write(fresh, value);
            return;
        }
        Files.createFile(fresh);
        view.setPermissions(PRIVATE); // until it has those of the other
        Files.write(fresh, value);
        PosixFileAttributes wanted = old.readAttributes();
        giveOwner(wanted, view);
        view.setPermissions(wanted.permissions()); // last, since a new owner takes some away
    }

    private static @Nullable PosixFileAttributeView view(Path file) {
        return Files.getFileAttributeView(file, PosixFileAttributeView.class);
    }

    /** As far as this user may. */
    private static void giveOwner(PosixFileAttributes wanted, PosixFileAttributeView fresh) throws IOException {
        PosixFileAttributes present = fresh.readAttributes();
        try {
            if (!wanted.group().equals(present.group())) {
                fresh.setGroup(wanted.group());
            }
            if (!wanted.owner().equals(present.owner())) {
                fresh.setOwner(wanted.owner());
            }
        } catch (FileSystemException e) {
            return; // only root gives files away
        }
    }

    /** Does nothing if that was done before. */
    void place(int number, String path) throws IOException {
        Path fresh = stage.resolve(Integer.toString(number));
        if (!Files.exists(fresh)) {
            return;
        }
        Path file = folder.withFolders(path);
        try {
            RetryingFileOps.move(fresh, file);
        } catch (AtomicMoveNotSupportedException e) { // a folder within is another file system
            folder.write(path, Files.readAllBytes(fresh));
            RetryingFileOps.delete(fresh);
        } catch (FileSystemException e) {
            overwrite(file, Files.readAllBytes(fresh), e);
            RetryingFileOps.delete(fresh);
        }
    }

    /** Removes a file; a mounted one stays, and is empty. */
    void remove(String path) throws IOException {
        try {
            folder.delete(path);
        } catch (FileSystemException e) {
            overwrite(root.resolve(path), new byte[0], e);
        }
    }

    /** A file that is mounted by itself, as containers have them, can't be replaced, but written. */
    static void overwrite(Path file, byte[] value, FileSystemException otherwise) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isWritable(file)) {
            throw otherwise;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(value);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(value.length);
        }
    }

    /** Forgets what has no place. */
    void clear() throws IOException {
        if (!Files.isDirectory(stage)) {
            return;
        }
        try (DirectoryStream<Path> left = Files.newDirectoryStream(stage)) {
            for (Path each : left) {
                RetryingFileOps.delete(each);
            }
        }
        RetryingFileOps.delete(stage);
    }
}
