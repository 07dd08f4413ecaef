package io.latchkey.zab.platform;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Permissions for a new file or directory, applied at creation so that its content is never exposed. */
public final class FilePermissions {
    private FilePermissions() {}

    /**
     * Returns the attributes to create the file with. On file systems with ACLs instead of POSIX permissions, only the
     * current user has access.
     *
     * @param permissions for example {@code rw-------}
     */
    public static FileAttribute<?>[] of(Path file, String permissions) throws IOException {
        Set<String> views = file.getFileSystem().supportedFileAttributeViews();
        if (views.contains("posix")) {
            return new FileAttribute<?>[] {
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
            };
        }
        return views.contains("acl")
                ? new FileAttribute<?>[] {new AclAttribute(ownerOnlyAcl(file))}
                : new FileAttribute<?>[0];
    }

    private static List<AclEntry> ownerOnlyAcl(Path file) throws IOException {
        String name = ProcessHandle.current()
                .info()
                .user()
                .orElseThrow(() -> new IOException("cannot determine the owner of this process"));
        UserPrincipal user =
                file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(name);
        return List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(user)
                .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                .setFlags(AclEntryFlag.DIRECTORY_INHERIT, AclEntryFlag.FILE_INHERIT)
                .build());
    }

    private record AclAttribute(List<AclEntry> value) implements FileAttribute<List<AclEntry>> {
        @Override
        public String name() {
            return "acl:acl";
        }
    }
}
