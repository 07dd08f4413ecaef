package io.latchkey.server.http.locks;

import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.Future;
import java.util.function.Consumer;

/** The connection of a lock request to its client, over HTTP or in the simulator. Confined to the event loop. */
interface LockExchange {
    /** Sends the response when it is complete. Only the first one reaches the client. */
    void respond(Future<ApiResponse> response);

    boolean isClosed();

    /** Runs an action if the client disconnects before the response. */
    void onClose(Runnable action);

    /** Runs an action, which must respond, if the request's credential is revoked. */
    void onRevoked(Consumer<ProblemException> action);
}
