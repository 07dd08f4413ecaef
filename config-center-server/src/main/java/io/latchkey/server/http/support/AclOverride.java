package io.latchkey.server.http.support;

import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.Json;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The header with which an administrator exempts one request from the ACLs of znodes. */
public final class AclOverride {
    static final String HEADER = "Latchkey-Override-Acl";

    /** Ends the message of every denial by an ACL. */
    public static final String ADVICE =
            "use a ZooKeeper client with credentials that the ACL allows. An administrator can"
                    + " override the ACL on the Znodes page, or with the header '" + HEADER + ": true'";

    private static final Logger log = LoggerFactory.getLogger(AclOverride.class);

    /** A leader of the previous release checks no roles for a caller that is exempt from ACLs. */
    private static final List<Resource> EVERYTHING =
            List.of(Resource.ENSEMBLE, Resource.namespace(""), Resource.lock(""), Resource.path("/"));

    private AclOverride() {}

    /** A request with the header reaches its route only if the override was granted. */
    public static boolean isRequested(HttpServerRequest request) {
        return "true".equalsIgnoreCase(request.getHeader(HEADER));
    }

    /** Succeeds once the override is authorized and in the audit log. */
    static Future<?> grant(HttpLoopContext loop, AuthenticatedCaller caller, HttpServerRequest request) {
        if (!EVERYTHING.stream().allMatch(target -> caller.isAllowed(Action.ADMINISTER, target))) {
            return Future.failedFuture(
                    ProblemException.notAllowed("permission denied: overriding ACLs requires the role admin"));
        }
        // Other query parameters may contain credentials.
        String znode = request.getParam("path");
        String detail = request.method() + " " + request.path() + (znode == null ? "" : " " + znode);
        // A server without users has no audit log.
        log.warn("{} from {} overrides ACLs: {}", caller.identity(), caller.address(), Json.encode(detail));
        return loop.withTimeout(AuditEventRecorder.aclOverride(loop.view(), caller.attribution(), detail));
    }
}
