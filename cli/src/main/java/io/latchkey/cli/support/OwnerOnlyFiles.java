package io.latchkey.cli.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.latchkey.zab.platform.FilePermissions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates the files that commands write values to. Any value may be a secret, so only the owner has access. */
public final class OwnerOnlyFiles {
    private static final String NEW_FILE = "rw-------";
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");

    private OwnerOnlyFiles() {}

    /** Creates an empty file that no other user can have opened. */
    public static void create(Path file) throws IOException {
        Files.createFile(file, FilePermissions.of(file, NEW_FILE));
    }

    /** Writes a file in place, so that an existing file keeps its owner and permissions. */
    public static void write(Path file, byte[] bytes) throws IOException {
        try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(
                file, Set.of(CREATE, WRITE, TRUNCATE_EXISTING), FilePermissions.of(file, NEW_FILE)))) {
            out.write(bytes);
        }
    }

    /** Returns the permissions without those of the group and of other users. */
    public static Set<PosixFilePermission> ownerPart(Set<PosixFilePermission> permissions) {
        return permissions.stream().filter(OWNER::contains).collect(Collectors.toSet());
    }

    /** @throws IOException if other users can still access the file */
    public static void restrict(Path file) throws IOException {
        if (Files.getFileAttributeView(file, PosixFileAttributeView.class) == null) {
            for (FileAttribute<?> acl : FilePermissions.of(file, NEW_FILE)) {
                Files.setAttribute(file, acl.name(), acl.value());
            }
            return;
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (!OWNER.containsAll(permissions)) {
            Files.setPosixFilePermissions(file, ownerPart(permissions));
            if (!OWNER.containsAll(Files.getPosixFilePermissions(file))) {
                throw new IOException(file + " must be readable only by its owner, but the file system ignores"
                        + " permissions; write decrypted values to another file system");
            }
        }
    }
}
