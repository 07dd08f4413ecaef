package io.latchkey.server.backup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Transfers new files to the owner of their directory. Servers run as dedicated users and could not read data that root
 * created for them.
 */
public final class DirectoryOwner {
    private static final int ROOT = 0;

    private final Path folder;
    /** The directory, or its nearest existing ancestor. Null if the file system has no owners. */
    private final @Nullable Path nearest;

    private final @Nullable PosixFileAttributes owner;

    private DirectoryOwner(Path folder, @Nullable Path nearest, @Nullable PosixFileAttributes owner) {
        this.folder = folder;
        this.nearest = nearest;
        this.owner = owner;
    }

    /** Determines the directory's owner. Call before creating anything in it. */
    public static DirectoryOwner of(Path folder) throws IOException {
        Path absolute = folder.toAbsolutePath().normalize();
        @Nullable Path there = absolute;
        while (there != null && !Files.exists(there)) {
            there = there.getParent();
        }
        boolean owned = there != null
                && there.getFileSystem().supportedFileAttributeViews().contains("posix");
        return owned
                ? new DirectoryOwner(absolute, there, Files.readAttributes(there, PosixFileAttributes.class))
                : new DirectoryOwner(absolute, null, null);
    }

    /**
     * Recursively transfers the paths to the owner, including the directory if it was created since. Files not owned by
     * root are unchanged.
     *
     * @throws IOException if this is not permitted; the message gives the fix
     */
    public void transferOwnership(List<Path> created) throws IOException {
        if (owner == null) {
            return;
        }
        for (Path path = folder; path != null && !path.equals(nearest); path = path.getParent()) {
            transferOwnership(path);
        }
        for (Path path : created) {
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                try (Stream<Path> all = Files.walk(path)) {
                    for (Path each : all.toList()) {
                        transferOwnership(each);
                    }
                }
            }
        }
    }

    /** Skips a file with several hard links, because another link may belong to any user. */
    private void transferOwnership(Path path) throws IOException {
        PosixFileAttributes now = Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        boolean roots = Integer.valueOf(ROOT).equals(Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS));
        boolean single = now.isDirectory()
                || Integer.valueOf(1).equals(Files.getAttribute(path, "unix:nlink", LinkOption.NOFOLLOW_LINKS));
        if (owner == null || !roots || !single || now.owner().equals(owner.owner())) {
            return;
        }
        try {
            PosixFileAttributeView view =
                    Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            view.setGroup(owner.group());
            view.setOwner(owner.owner());
        } catch (FileSystemException e) {
            throw new IOException(
                    "cannot change the owner of " + path + " to "
                            + owner.owner().getName() + ", the owner of " + nearest + " (" + e.getReason()
                            + "); run this command as that user",
                    e);
        }
    }
}
