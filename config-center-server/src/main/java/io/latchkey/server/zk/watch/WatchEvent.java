package io.latchkey.server.zk.watch;

import io.latchkey.zab.tree.Acl;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event of a transaction, which all of its watchers share.
 *
 * @param position orders the events of the transaction
 * @param changedPath the changed, created or deleted znode; for a child event, the child
 * @param acl the ACL of the znode at {@code path}, which determines who may see the event; null if one transaction both
 *     created and deleted that znode
 */
public record WatchEvent(
        int position,
        EventType type,
        String path,
        String changedPath,
        @Nullable List<Acl> acl) {}
