package io.latchkey.server.security.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestClient;
import io.latchkey.server.http.ScriptedEngine;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The server's ports open when the bootstrap succeeds, so it must never succeed without an administrator. */
class AdminBootstrapFailureTest {
    private final Vertx vertx = Vertx.vertx();
    private final ScriptedEngine engine = ScriptedEngine.serving();

    @AfterEach
    void stop() {
        HttpTestClient.join(vertx.close());
    }

    /** Returns the tree at the time that the bootstrap succeeds. */
    private CompletableFuture<DataTree> bootstrap(Function<String, Future<String>> hashing) {
        Context loop = vertx.getOrCreateContext();
        LocalTreeView view = LocalTreeView.attach(loop, engine);
        AdminBootstrap.Account account = new AdminBootstrap.Account("admin", "correct horse");
        CompletableFuture<DataTree> result = new CompletableFuture<>();
        loop.runOnContext(ignored -> new AdminBootstrap(vertx, view, account, hashing)
                .run()
                .onComplete(done -> result.complete(view.tree()), result::completeExceptionally));
        return result;
    }

    @Test
    void administrator_is_created_after_a_failover_discards_the_first_write() throws Exception {
        engine.failOverDuringNext(Request.Multi.class);

        DataTree tree = Waiting.get(bootstrap(new PasswordChecker(vertx, 1_000)::hashPassword));

        assertThat(AccessStore.read(tree).user("admin")).isNotNull();
    }

    @Test
    void permanent_failure_aborts_the_bootstrap_with_its_cause() {
        Exception cause = new UnsupportedOperationException("PBKDF2 is not available");

        assertThatThrownBy(() -> Waiting.get(bootstrap(password -> Future.failedFuture(cause))))
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasRootCause(cause);
    }
}
