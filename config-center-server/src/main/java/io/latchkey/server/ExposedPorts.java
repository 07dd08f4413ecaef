package io.latchkey.server;

import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.runtime.ZabServer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The ports that other hosts can reach. They require a user, because a cluster without one allows everything. */
record ExposedPorts(ServerConfig config) {
    /** Returns the setting and address of an exposed client port, or null if there is none or the operator chose it. */
    @Nullable
    String clientPort() {
        ServerConfig.ClientPort tls = config.protection().clients();
        if (config.settings().find(Settings.CLIENT_SIGN_IN_REQUIRED) != null) {
            return null;
        } else if (config.clients().port() != null
                && !PeerAddress.isLoopback(config.clients().address())) {
            return Settings.CLIENT_ADDRESS + " " + config.clients().address();
        } else if (tls == null || PeerAddress.isLoopback(tls.address())) {
            return null;
        }
        boolean own = config.settings().find(Settings.CLIENT_TLS_ADDRESS) != null;
        return (own ? Settings.CLIENT_TLS_ADDRESS : Settings.CLIENT_ADDRESS) + " " + tls.address();
    }

    /**
     * Fails if a port is exposed and the cluster has no users. A server without users may have to wait for a leader to
     * find out. Its ports already serve diagnostics.
     *
     * @param context the calling event loop
     * @param engineFailure ends the wait
     */
    Future<Void> requireUser(Context context, ZabServer engine, Future<Throwable> engineFailure) {
        String problem = problemWithoutUsers();
        if (problem == null) {
            return Future.succeededFuture();
        }
        Promise<Void> result = Promise.promise();
        LocalTreeView view = LocalTreeView.attach(context, engine);
        view.addListener(batch -> {
            if (!AccessStore.read(view.tree()).isOpen()) {
                result.tryComplete();
            } else if (view.state().serving()) {
                result.tryFail(new IOException(problem));
            }
        });
        engineFailure.onSuccess(result::tryFail);
        return view.onThisLoop(result.future()).onComplete(done -> view.detach());
    }

    private @Nullable String problemWithoutUsers() {
        String noUser = " is reachable from other hosts, but no user exists. To create the first user, set"
                + " bootstrap.adminPasswordFile (" + Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE.variable()
                + "), or start once with 127.0.0.1 and run: latchkey users add NAME --role admin";
        String http = config.http().address();
        if (config.settings().get(Settings.HTTP_ENABLED) && !PeerAddress.isLoopback(http)) {
            return Settings.HTTP_ADDRESS + " " + http + noUser;
        }
        String clients = clientPort();
        return clients == null
                ? null
                : clients + noUser + ". To let every client read and change all data instead, set "
                        + Settings.CLIENT_SIGN_IN_REQUIRED + ": false ("
                        + Settings.CLIENT_SIGN_IN_REQUIRED.variable() + "=false)";
    }
}
