package io.latchkey.server.audit;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import org.jspecify.annotations.Nullable;

/** Names the change to a znode by what it means to users, which often differs from how it is stored. */
record ChangeActions(DataTree before, DataTree after, AccessStore access, RequestAttribution by) {
    /**
     * Returns one of {@link AuditRecord#ACTIONS}.
     *
     * @param stored what happened to the znode: {@code make}, {@code change}, {@code delete} or {@code change ACL}
     */
    String of(String path, String stored) {
        if (path.startsWith(ReservedPath.DESCRIPTIONS + "/")) {
            return "describe";
        } else if (path.equals(Request.StoreMembers.PATH)) {
            return "change";
        }
        return switch (ZPath.parent(path)) {
            case AccessStore.SESSIONS -> ofSignIn(stored);
            case AccessStore.TOKENS -> ofToken(ZPath.name(path), stored);
            case AccessStore.USERS -> ofUser(ZPath.name(path), stored);
            default -> stored.equals("change") && path.startsWith("/config/") ? ofKey(path) : stored;
        };
    }

    /** Returns whether a znode has no data, both before and after the change. */
    boolean isWithoutData(String path) {
        return !hasValue(before.node(path)) && !hasValue(after.node(path));
    }

    /** The znode of a key outlives its value while it has children. */
    private String ofKey(String path) {
        boolean exists = hasValue(after.node(path));
        if (exists == hasValue(before.node(path))) {
            return "change";
        }
        return exists ? "make" : "delete";
    }

    private static boolean hasValue(@Nullable ZNode node) {
        return node != null && node.data() != null;
    }

    private String ofSignIn(String stored) {
        if (!stored.equals("delete")) {
            return "sign in";
        }
        return by.equals(RequestAttribution.SERVER) ? "expire" : "sign out";
    }

    private String ofToken(String id, String stored) {
        Token was = access.of(before).token(id);
        Token now = access.of(after).token(id);
        if (was == null || was.ended()) {
            return stored;
        } else if (now == null) {
            return "revoke";
        } else if (now.ended()) {
            return "expire";
        }
        return now.rotatedMs() == was.rotatedMs() ? "end overlap" : "rotate";
    }

    private String ofUser(String name, String stored) {
        User was = access.of(before).user(name);
        User now = access.of(after).user(name);
        if (was == null || now == null) {
            return stored;
        } else if (now.disabled() != was.disabled()) {
            return now.disabled() ? "disable" : "enable";
        }
        return now.signedOut() == was.signedOut() ? stored : "sign out";
    }
}
