package io.latchkey.server.security.authz;

import io.latchkey.zab.tree.Caller;
import org.jspecify.annotations.Nullable;

/**
 * Determines what one client on the client port may see. The scope is recomputed only when the policy changes or
 * the client authenticates. Confined to one thread.
 */
public final class ReadScopeCache {
    private @Nullable AccessPolicy policy;
    private @Nullable Caller caller;
    private ReadScope scope = ReadScope.ALL;

    /** @param now the policy at the time of the read */
    @SuppressWarnings(
            "ReferenceEquality") // Each authentication creates a new caller, and comparing the IDs would be slower.
    public ReadScope scope(AccessPolicy now, Caller requester) {
        if (now != policy || requester != caller) {
            scope = ClientPortAuthorizer.bypassesRoles(requester)
                    ? ReadScope.ALL
                    : now.clientReadScope(ClientPortAuthorizer.identity(requester));
            policy = now;
            caller = requester;
        }
        return scope;
    }

    /**
     * Returns the visibility of a znode that follows from write permission. An HTTP client that may write a key can
     * learn as much through conditional writes.
     */
    public static Visibility visibilityFromWriteAccess(AccessPolicy now, Caller requester, String path) {
        return ClientPortAuthorizer.bypassesRoles(requester)
                ? Visibility.ALL
                : now.visibilityFromWriteAccess(ClientPortAuthorizer.identity(requester), path);
    }
}
