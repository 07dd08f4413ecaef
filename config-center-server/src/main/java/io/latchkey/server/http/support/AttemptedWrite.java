package io.latchkey.server.http.support;

import io.latchkey.server.security.authz.Resource;
import io.vertx.ext.web.RoutingContext;

/** What an authenticated request tries to change. It is audited if any stage rejects the request with status 403. */
public final class AttemptedWrite {
    private static final String NAME = "attempted write";

    private final Endpoint endpoint;
    private final Resource target;

    private AttemptedWrite(Endpoint endpoint, Resource target) {
        this.endpoint = endpoint;
        this.target = target;
    }

    static void set(RoutingContext context, Endpoint endpoint, Resource target) {
        if (endpoint.changesData()) {
            context.put(NAME, new AttemptedWrite(endpoint, target));
        }
    }

    /** Audits the request as denied, unless it only reads. */
    public static void recordDenial(RoutingContext context) {
        AttemptedWrite write = context.get(NAME);
        if (write != null) {
            // The template, because a path may contain a secret such as a lease ID.
            String operation = write.endpoint.method() + " " + write.endpoint.template();
            AuthorizationHandler.loop(context)
                    .passwords()
                    .audit()
                    .deniedWrites()
                    .record(AuthorizationHandler.caller(context).attribution(), write.target, operation);
        }
    }
}
