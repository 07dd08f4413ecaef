package io.latchkey.zab.tree;

import java.util.List;

/** An access control list entry: the permissions of {@code id}. */
public record Acl(int perms, Id id) {
    public static final int READ = 1;
    public static final int WRITE = 2;
    public static final int CREATE = 4;
    public static final int DELETE = 8;
    public static final int ADMIN = 16;
    public static final int ALL = 31;

    /** Grants all permissions to every client. */
    public static final List<Acl> OPEN = List.of(new Acl(ALL, Id.ANYONE));
}
