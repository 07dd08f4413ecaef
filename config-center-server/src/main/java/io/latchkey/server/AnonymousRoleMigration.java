package io.latchkey.server;

import io.latchkey.server.audit.AuditRecord;
import io.latchkey.server.audit.AuditTrail;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Role;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a cluster open whose administrator opened it under the previous release. That release recorded the choice by
 * deleting the role {@code anonymous}, so only the audit log distinguishes it from a cluster that never chose. This
 * release never deletes the role. Confined to the view's event loop.
 */
final class AnonymousRoleMigration {
    private static final Logger log = LoggerFactory.getLogger(AnonymousRoleMigration.class);
    private static final int RETRY_MS = 1_000;

    /** The rules that the absent role had. */
    private static final Role OPEN = new Role(
            Role.ANONYMOUS,
            Stream.of("read config:", "write config:", "read lock:", "lock lock:", "read path:/", "write path:/")
                    .map(Permission::parse)
                    .toList());

    private final LocalTreeView view;
    private boolean running;

    private AnonymousRoleMigration(LocalTreeView view) {
        this.view = view;
    }

    /**
     * Runs as soon as the server serves, and again after a failure.
     *
     * @param view a dedicated view, which is detached at the end
     */
    static void start(LocalTreeView view) {
        AnonymousRoleMigration migration = new AnonymousRoleMigration(view);
        view.addListener(batch -> migration.attempt());
    }

    private void attempt() {
        if (running || !view.state().serving()) {
            return;
        }
        running = true;
        migrate(view.tree()).onSuccess(done -> view.runLater(view::detach)).onFailure(problem -> {
            log.warn("cannot store the rules of the role anonymous; will retry: {}", problem.toString());
            view.vertx().setTimer(RETRY_MS, timer -> {
                running = false;
                attempt();
            });
        });
    }

    private Future<?> migrate(DataTree tree) {
        AccessPolicy policy = AccessStore.read(tree);
        if (policy.isOpen() || policy.isStored(Role.ANONYMOUS)) {
            return Future.succeededFuture();
        }
        return view.vertx()
                .executeBlocking(() -> AuditTrail.newest(tree, AnonymousRoleMigration::opened, 1), false)
                .compose(choice -> {
                    if (choice.isEmpty()) {
                        log.warn("clients without credentials are denied, because the role anonymous has no rules. To"
                                + " allow them, run 'latchkey roles set anonymous RULE...'; to confirm the denial, run"
                                + " 'latchkey access close'");
                        return Future.succeededFuture(tree);
                    }
                    return new AccessWriter(view).perform(RequestAttribution.SERVER, change -> {
                        if (!change.policy().isStored(Role.ANONYMOUS)) {
                            change.put(OPEN);
                        }
                    });
                });
    }

    private static boolean opened(AuditRecord record) {
        return record.target().equals("role " + Role.ANONYMOUS)
                && record.action().equals("delete")
                && "done".equals(record.storedFields().getValue("result"));
    }
}
