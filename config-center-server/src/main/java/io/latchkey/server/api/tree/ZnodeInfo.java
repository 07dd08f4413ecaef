package io.latchkey.server.api.tree;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ACL and the number of descendants are null unless the caller may read the whole subtree. */
@Message(response = "getZnode")
public record ZnodeInfo(
        String path,
        String kind,
        @JsonField(writeNull = true) @Nullable String data,
        @Nullable String encoding,
        Stat stat,
        @Nullable List<AclEntry> acl,
        @Nullable Integer below,
        @JsonField(paged = true) List<String> children,
        @Nullable String next) {
    public record Stat(
            String czxid,
            String mzxid,
            String pzxid,
            long ctime,
            long mtime,
            int version,
            int cversion,
            int aversion,
            String ephemeralOwner,
            int dataLength,
            int numChildren) {}

    public record AclEntry(String scheme, String id, String perms) {}
}
