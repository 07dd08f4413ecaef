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
 * Gives files to the owner of the directory that they are put into. Servers have users of their own, and root makes
 * data for them: a server could not read what stayed root's.
 */
public final class DirectoryOwner {
    private static final int ROOT = 0;

    private final Path folder;
    /** The folder itself, or what is above it if it is still to be made. Null if the file system knows no owners. */
    private final @Nullable Path nearest;

    private final @Nullable PosixFileAttributes owner;

    private DirectoryOwner(Path folder, @Nullable Path nearest, @Nullable PosixFileAttributes owner) {
        this.folder = folder;
        this.nearest = nearest;
        this.owner = owner;
    }

    /** Looks who owns it. Called before anything is made there. */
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
     * Gives these to the owner, with all that is in them, and the folder if it was made since. What others than root
     * have made stays theirs.
     *
     * @throws IOException if this is not allowed; the message says what to do
     */
    public void give(List<Path> made) throws IOException {
        if (owner == null) {
            return;
        }
        for (Path path = folder; path != null && !path.equals(nearest); path = path.getParent()) {
            give(path);
        }
        for (Path path : made) {
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                try (Stream<Path> all = Files.walk(path)) {
                    for (Path each : all.toList()) {
                        give(each);
                    }
                }
            }
        }
    }

    /** A second name of a file may be anybody's, so a file with several stays as it is. */
    private void give(Path path) throws IOException {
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
