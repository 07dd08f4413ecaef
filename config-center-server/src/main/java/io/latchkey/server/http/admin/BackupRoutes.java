package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.api.cluster.EmptyRequest;
import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.backup.Backup;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestCredential;
import io.latchkey.server.http.support.RequestTrace;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.http.support.Responses;
import io.latchkey.server.security.authz.AccessDecision;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.AcceptedState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.shareddata.Lock;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams a full backup. It requires a dedicated permission, because it contains password hashes. */
public record BackupRoutes(HttpLoopContext loop) {
    private static final Logger log = LoggerFactory.getLogger(BackupRoutes.class);

    private static final String PATH = "/api/v1/cluster/backup";
    private static final String WITHOUT_LEADER = "withoutLeader";
    private static final String CONTENT_TYPE = "application/octet-stream";

    /** The name of the lock that allows one backup at a time, and of the writer thread. */
    private static final String NAME = "latchkey-backup";

    private static final long LOCK_TIMEOUT_MS = 100;
    private static final int CHUNK_BYTES = 1 << 18;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, PATH, RequiredPermission.cluster(Action.BACKUP), this::send, WITHOUT_LEADER)
                        .forAdministrators(),
                Endpoint.of(HttpMethod.POST, PATH, RequiredPermission.cluster(Action.BACKUP), this::confirm)
                        .forAdministrators());
    }

    /** Sends a backup, which any server can do. With a leader, it contains everything committed before the request. */
    private void send(ApiRequest request) {
        loop.view().catchUp();
        boolean leaderless =
                request.isTrue(WITHOUT_LEADER) && !loop.view().state().inBroadcast();
        if (leaderless && !request.caller().identity().equals(Identity.ADMIN_KEY)) {
            throw ProblemException.notAllowed(
                    "a backup without a leader requires this server's admin key, because other"
                            + " credentials may have been revoked; pass --admin-key-file, or stop the server and use --data-dir");
        } else if (!leaderless && !loop.view().state().serving()) {
            throw ProblemException.notServing(
                    "the server has no leader or is still synchronizing, so retry. If the quorum is"
                            + " lost, save this server's copy with 'latchkey backup FILE --without-leader'");
        }
        HttpServerResponse response = request.context().response();
        Vertx vertx = request.context().vertx();
        if (request.context().request().method().equals(HttpMethod.HEAD)) {
            response.putHeader("Content-Type", CONTENT_TYPE).end();
            return;
        }
        loop.view()
                .onThisLoop(vertx.sharedData().getLocalLockWithTimeout(NAME, LOCK_TIMEOUT_MS))
                .onFailure(busy -> Responses.fail(
                        request.context(),
                        ProblemException.overloaded(
                                "another backup is in progress on this server; retry when it has finished")))
                .onSuccess(turn -> (leaderless ? localState(request.caller()) : committedState(request))
                        .map(state -> {
                            // A concurrent revocation has already ended the response.
                            RequestCredential.of(request.context()).requireValid();
                            requirePermission(request.caller(), state.committed());
                            return state;
                        })
                        .onFailure(e -> {
                            turn.release();
                            Responses.fail(request.context(), ProblemException.of(e, false));
                        })
                        .onSuccess(state -> write(request, state, leaderless, turn)));
    }

    private Future<AcceptedState> committedState(ApiRequest request) {
        return AuditEventRecorder.add(loop.view(), request.caller().attribution(), "back up", "everything", "begun")
                .compose(notified -> loop.withTimeout(loop.view().sync()))
                .map(tree -> new AcceptedState(tree, List.of()));
    }

    private Future<AcceptedState> localState(AuthenticatedCaller caller) {
        Future<AcceptedState> accepted =
                Future.fromCompletionStage(loop.engine().acceptedState());
        return loop.withTimeout(loop.view().onThisLoop(accepted)).map(state -> {
            if (state.zxid() == Zxid.NONE) {
                throw ProblemException.conflict(
                        "this server has no usable data; 'latchkey status' shows which server to back up");
            }
            // The audit log requires a leader.
            log.warn("sending a backup without a leader to {}, which presented the admin key", caller.address());
            return state;
        });
    }

    /** Checks again, because this server may have been lagging when it authorized the request. */
    private void requirePermission(AuthenticatedCaller caller, DataTree tree) {
        AccessDecision decision = loop.policy(tree).decide(caller.identity(), Action.BACKUP, Resource.ENSEMBLE);
        if (!decision.allowed()) {
            throw ProblemException.notAllowed("permission denied: " + decision.reason());
        }
    }

    private void confirm(ApiRequest request) {
        request.body(EmptyRequest.class);
        loop.requireServing();
        request.respond(loop.submit(Backup.completionMarker(loop.view().tree())).map(done -> ApiResponse.noContent()));
    }

    private void recordDownload(AuthenticatedCaller caller, boolean clientConfirms) {
        if (!clientConfirms) {
            loop.view()
                    .submit(Backup.completionMarker(loop.view().tree()))
                    .onFailure(e -> log.warn("cannot record the time of this backup: {}", e.toString()));
        }
        AuditEventRecorder.add(loop.view(), caller.attribution(), "back up", "everything", "done");
    }

    /** Writes the backup on a dedicated thread, because it may take minutes. */
    private void write(ApiRequest request, AcceptedState state, boolean leaderless, Lock turn) {
        boolean clientConfirms = "true".equals(request.context().request().getHeader(Backup.CONFIRM_HEADER));
        HttpServerResponse response = request.context().response();
        response.setChunked(true)
                .putHeader("Content-Type", CONTENT_TYPE)
                .putHeader("X-Accel-Buffering", "no") // nginx would otherwise copy all secrets to its disk.
                .putHeader("Content-Disposition", "attachment; filename=\"latchkey.backup\"")
                .putHeader("Latchkey-Zxid", ApiJson.zxid(state.zxid()));
        if (leaderless) {
            response.putHeader(Backup.LEADERLESS_HEADER, "true");
        } else if (clientConfirms) {
            response.putHeader(Backup.CONFIRM_HEADER, "true");
        }
        WorkerExecutor thread = request.context().vertx().createSharedWorkerExecutor(NAME, 1, 1, TimeUnit.DAYS);
        thread.executeBlocking(() -> {
                    ResponseOutput client = new ResponseOutput(response);
                    OutputStream pieces = new BufferedOutputStream(client, CHUNK_BYTES);
                    Backup.write(state.replay(), pieces);
                    pieces.flush();
                    client.awaitDrained();
                    return state;
                })
                .onComplete(done -> {
                    turn.release();
                    thread.close();
                    if (done.succeeded()) {
                        response.end();
                        if (!leaderless) {
                            recordDownload(request.caller(), clientConfirms);
                        }
                    } else {
                        RequestTrace.of(request.context())
                                .runWith(() -> log.warn("backup aborted: {}", String.valueOf(done.cause())));
                        Responses.abort(response);
                    }
                });
    }

    /**
     * A blocking stream over a response body. Each write waits until the client has consumed the previous one, so at
     * most two chunks are in memory. Does not end the response.
     */
    private static final class ResponseOutput extends OutputStream {
        private static final long WRITE_TIMEOUT_SECONDS = 60;

        private final HttpServerResponse response;
        private Future<Void> before = Future.succeededFuture();

        ResponseOutput(HttpServerResponse response) {
            this.response = response;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            awaitDrained();
            before = response.write(Buffer.buffer(length).appendBytes(bytes, from, length));
        }

        /** Blocks until the client has consumed the written data. */
        void awaitDrained() throws IOException {
            try {
                before.toCompletionStage().toCompletableFuture().get(WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                throw new IOException("the client has not read any data for " + WRITE_TIMEOUT_SECONDS + " s", e);
            } catch (ExecutionException e) {
                throw new IOException("the client disconnected", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("the server is shutting down", e);
            }
        }
    }
}
