package io.latchkey.bench.micro;

import io.latchkey.server.audit.AuditTrail;
import io.latchkey.server.audit.AuditWriteRule;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.replica.QuotaRule;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Measures the leader's processing of a write with and without authorization. */
public class JudgementBenchmark extends MicroBenchmark {
    private static final int CLIENTS = 16;
    private static final long TIME_MS = 1_000;

    /** The writer's identity. */
    public enum WriterIdentity {
        /** No users exist. */
        ANYBODY,
        /** Users exist, and this client is unauthenticated. */
        STRANGER,
        USER
    }

    @Param
    public WriterIdentity writer = WriterIdentity.ANYBODY;

    private final Preparer preparer = new Preparer(List.of(
            new ClientPortAuthorizer(),
            new QuotaRule(true),
            new RevisionRule(HistoryLimits.DEFAULT),
            new AuditWriteRule(new PendingStores(new DraftRecords()), AuditTrail.NEWEST_RETAINED, Map.of())));
    private final Submission[] writes = new Submission[CLIENTS];
    private DataTree tree = DataTree.empty();
    private int next;

    /** Creates a znode for each client, and the users. */
    @Setup
    public void createTree() {
        create("/bench", "");
        String rules = "{\"rules\": [\"read config:\", \"read path:/\", \"write path:/bench\"]}";
        if (writer != WriterIdentity.ANYBODY) {
            create(AccessStore.ROOT, "");
            for (String kind : List.of("users", "roles")) {
                create(AccessStore.ROOT + "/" + kind, "");
            }
            create(AccessStore.ROOT + "/roles/writer", rules);
            create(AccessStore.ROOT + "/roles/anonymous", writer == WriterIdentity.USER ? "{\"rules\": []}" : rules);
        }
        for (int i = 0; i < CLIENTS; i++) {
            create("/bench/" + i, "");
            Caller caller = new Caller(List.of(new Id("ip", "127.0.0.1")), false);
            if (writer != WriterIdentity.ANYBODY) {
                create(AccessStore.ROOT + "/users/user-" + i, "{\"password\": \"hash\", \"roles\": [\"writer\"]}");
            }
            if (writer == WriterIdentity.USER) {
                caller = ClientPortAuthorizer.withIdentity(caller, Identity.user("user-" + i));
            }
            writes[i] = new Submission(0, 0, caller, null, new Request.SetData("/bench/" + i, new byte[100], -1));
        }
    }

    private void create(String path, String data) {
        Request request =
                new Request.Create(path, data.getBytes(StandardCharsets.UTF_8), Acl.OPEN, CreateMode.PERSISTENT);
        tree = prepare(Submission.ofServer(request)).applied().tree();
    }

    private Preparer.Prepared prepare(Submission submission) {
        Preparer.Prepared prepared = preparer.prepare(tree, tree.zxid() + 1, 1, 0, TIME_MS, submission);
        if (prepared.applied().result() instanceof Result.Failed failed) {
            throw new IllegalStateException(submission + ": " + failed);
        }
        return prepared;
    }

    /** Prepares a write against the tree that the previous one produced. */
    @Benchmark
    public DataTree write() {
        next = (next + 1) % CLIENTS;
        tree = prepare(writes[next]).applied().tree();
        return tree;
    }
}
