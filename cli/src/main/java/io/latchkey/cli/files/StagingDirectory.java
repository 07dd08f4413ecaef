package io.latchkey.cli.files;

import io.latchkey.cli.support.OwnerOnlyFiles;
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
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stages new file contents by number until all are written. Each is then moved into place atomically, without needing
 * more space.
 */
final class StagingDirectory {
    static final String NAME = ".latchkey-sync.new";

    private static final String ACL = "acl:acl";
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");

    private final DirectoryWriter folder;
    private final Path root;
    private final Path stage;

    StagingDirectory(Path root, DirectoryWriter folder) {
        this.folder = folder;
        this.root = root;
        this.stage = root.resolve(NAME);
    }

    /** @param path the destination, whose owner, group and permissions the new file inherits */
    void add(int number, String path, FileContent content) throws IOException {
        if (!Files.isDirectory(stage)) {
            Files.createDirectories(stage);
            PosixFileAttributeView view = view(stage);
            if (view != null) {
                view.setPermissions(PRIVATE); // The contents may be secret.
            }
        }
        write(staged(number, content.isSecret()), content, root.resolve(path));
    }

    /** The name marks a secret, because another process may complete the update. */
    private Path staged(int number, boolean secret) {
        return stage.resolve(number + (secret ? ".secret" : ""));
    }

    /**
     * Writes a replacement file with the owner, group and permissions of the original. Without an original, and for a
     * decrypted value, only the owner has access.
     */
    static void write(Path fresh, FileContent content, Path there) throws IOException {
        boolean replaces = Files.isRegularFile(there);
        OwnerOnlyFiles.create(fresh);
        if (content.isSecret()) {
            OwnerOnlyFiles.restrict(fresh); // Some file systems ignore the permissions.
        }
        Files.write(fresh, content.bytes());
        PosixFileAttributeView view = view(fresh);
        if (replaces && view != null) {
            PosixFileAttributes wanted = Files.readAttributes(there, PosixFileAttributes.class);
            copyOwner(wanted, view);
            // Set these last, because changing the owner clears some bits.
            view.setPermissions(
                    content.isSecret() ? OwnerOnlyFiles.ownerPart(wanted.permissions()) : wanted.permissions());
        } else if (replaces
                && !content.isSecret()
                && Files.getFileAttributeView(fresh, AclFileAttributeView.class) != null) {
            Files.setAttribute(fresh, ACL, Files.getAttribute(there, ACL));
        }
    }

    private static @Nullable PosixFileAttributeView view(Path file) {
        return Files.getFileAttributeView(file, PosixFileAttributeView.class);
    }

    /** Transfers ownership as far as this user is permitted. */
    private static void copyOwner(PosixFileAttributes wanted, PosixFileAttributeView fresh) throws IOException {
        PosixFileAttributes present = fresh.readAttributes();
        try {
            if (!wanted.group().equals(present.group())) {
                fresh.setGroup(wanted.group());
            }
            if (!wanted.owner().equals(present.owner())) {
                fresh.setOwner(wanted.owner());
            }
        } catch (FileSystemException e) {
            return; // Only root can change a file's owner.
        }
    }

    /** Moves a staged file into place. Idempotent. */
    void moveIntoPlace(int number, String path) throws IOException {
        boolean secret = Files.exists(staged(number, true));
        Path fresh = staged(number, secret);
        if (!Files.exists(fresh)) {
            return;
        }
        Path file = folder.createParents(path);
        try {
            RetryingFileOps.move(fresh, file);
        } catch (AtomicMoveNotSupportedException e) { // A subdirectory is on another file system.
            folder.write(path, new FileContent(Files.readAllBytes(fresh), secret));
            RetryingFileOps.delete(fresh);
        } catch (FileSystemException e) {
            overwrite(file, new FileContent(Files.readAllBytes(fresh), secret), e);
            RetryingFileOps.delete(fresh);
        }
    }

    /** Deletes a file. A mounted file is emptied instead. */
    void remove(String path) throws IOException {
        try {
            folder.delete(path);
        } catch (FileSystemException e) {
            overwrite(root.resolve(path), FileContent.EMPTY, e);
        }
    }

    /** A file that is itself a mount point, as in containers, can be overwritten but not replaced. */
    static void overwrite(Path file, FileContent content, FileSystemException otherwise) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isWritable(file)) {
            throw otherwise;
        }
        if (content.isSecret()) {
            OwnerOnlyFiles.restrict(file);
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(content.bytes());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(bytes.limit());
        }
    }

    /** Discards the staged files that were not moved into place. */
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
