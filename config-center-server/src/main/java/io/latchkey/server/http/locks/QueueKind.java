package io.latchkey.server.http.locks;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;

/** The purpose of a queue. An election is a lock whose holder is the leader. */
public enum QueueKind {
    LOCK("/api/v1/locks/acquire", "/api/v1/locks/release", ApiRequest.LOCK, LockInspector.LOCKS),
    ELECTION("/api/v1/elections/campaign", "/api/v1/elections/resign", ApiRequest.ELECTION, LockInspector.ELECTIONS);

    /** The path of the operation that joins the queue. */
    final String acquirePath;

    final String releasePath;
    /** The name of the path or query parameter that identifies the queue. */
    final String parameter;

    private final String root;

    QueueKind(String acquirePath, String releasePath, String parameter, String root) {
        this.acquirePath = acquirePath;
        this.releasePath = releasePath;
        this.parameter = parameter;
        this.root = root;
    }

    /** Returns the parent znode of the queue's entries. */
    String path(String name) {
        return root + name;
    }

    RequiredPermission need() {
        return new RequiredPermission(
                RequiredPermission.Coverage.ALL,
                Action.LOCK,
                request -> this == LOCK
                        ? Resource.lock(request.queue(parameter))
                        : Resource.election(request.queue(parameter)));
    }
}
