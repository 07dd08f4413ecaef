package io.latchkey.server.http.support;

import io.vertx.ext.web.RoutingContext;

/**
 * Makes reads linearizable. A read syncs with the leader before it is authorized, so that a permission that another
 * server has granted or revoked applies to it too. The engine sends one request for all syncs that it has queued, and
 * never adds a sync to a request that it has already sent.
 */
public record ReadBarrier(HttpLoopContext loop) {
    private static final String SYNCED = "synced";
    private static final String LOCAL = "local";
    private static final String LINEARIZABLE = "linearizable";

    /** Passes the request on once this event loop has every write that was committed before it arrived. */
    public void sync(RoutingContext context) {
        loop.view().catchUp();
        String consistency = context.queryParams().get(HttpLoopContext.CONSISTENCY);
        if (!loop.view().state().serving() || (consistency != null && !consistency.equals(LINEARIZABLE))) {
            context.next(); // Errors are reported after authorization.
            return;
        }
        try {
            RequestLimiter.expectPause(context);
        } catch (ProblemException overloaded) {
            Responses.fail(context, overloaded);
            return;
        }
        context.request().pause();
        loop.withTimeout(loop.view().sync()).onComplete(synced -> {
            context.request().resume();
            if (synced.succeeded()) {
                context.put(SYNCED, true).next();
            } else {
                Responses.fail(context, ProblemException.of(synced.cause(), false));
            }
        });
    }

    /**
     * Returns whether a request must still sync before it reads. Diagnostics must work while the leader is overloaded,
     * and a subscription syncs only where it has to, so that a round trip does not delay each change.
     *
     * @throws ProblemException if the requested consistency is invalid
     */
    static boolean needsSync(RoutingContext context, Endpoint endpoint) {
        String consistency = context.queryParams().get(HttpLoopContext.CONSISTENCY);
        if (consistency != null && !consistency.equals(LOCAL) && !consistency.equals(LINEARIZABLE)) {
            throw ProblemException.badRequest(
                    "consistency must be " + LOCAL + " or " + LINEARIZABLE + ", but is '" + consistency + "'");
        }
        boolean linearizable = endpoint.acceptsConsistency() || (!endpoint.writes() && !endpoint.essential());
        return linearizable && !LOCAL.equals(consistency) && context.get(SYNCED) == null;
    }
}
