package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads a key that an ACL protects. The ACL lasts for one operation, so the rest of the model needs only roles. */
final class AclOperations {
    private static final List<Acl> STRANGER_ONLY = List.of(new Acl(Acl.ALL, new Id("digest", "stranger:hash")));
    private static final String OVERRIDE = "Latchkey-Override-Acl: true\r\n";

    private AclOperations() {}

    static void readProtected(Run run, Actor actor, Namespace namespace, String key) {
        ConfigKey stored = new ConfigKey(namespace.name, key);
        Map<String, List<Acl>> before = acls(run.server.tree(), stored);
        setAcl(run, stored.path(), STRANGER_ONLY);
        String path = namespace.path() + "/keys/" + key;
        for (Actor each : List.of(actor, Actor.ANN)) {
            new Attempt(run, each, namespace)
                    .readsOnly()
                    .rejectIf(true, Rejection.FORBIDDEN)
                    .send("GET", path);
            long recorded = overrides(run);
            Attempt override = new Attempt(run, each, namespace).rejectIf(each != Actor.ANN, Rejection.FORBIDDEN);
            boolean granted = override.send("GET", path, OVERRIDE, "");
            if (granted) {
                Invariant.OUTCOMES.checkEquals(
                        namespace.value(key), override.response().json().getString("value"), "the protected value");
            }
            Invariant.READS_AUDITED.checkEquals(recorded + (granted ? 1 : 0), overrides(run), "the audited overrides");
        }
        before.forEach((znode, acl) -> setAcl(run, znode, acl));
    }

    /** Returns the ACLs of the key and of its versions, which a new ACL also changes. */
    private static Map<String, List<Acl>> acls(DataTree tree, ConfigKey key) {
        Map<String, List<Acl>> acls = new LinkedHashMap<>();
        acls.put(key.path(), tree.node(key.path()).acl());
        for (String version : tree.node(key.historyPath()).childNames()) {
            String path = key.historyPath() + "/" + version;
            acls.put(path, tree.node(path).acl());
        }
        return acls;
    }

    private static void setAcl(Run run, String path, List<Acl> acl) {
        assertThat(run.server.submit(new Request.SetAcl(path, acl, Request.ANY_VERSION)))
                .isTrue();
        run.server.awaitTree("the ACL is set", tree -> tree.node(path).acl().equals(acl));
    }

    private static long overrides(Run run) {
        return run.inspect("/api/v1/access/audit?limit=1000&action=" + Run.encode("override ACL"))
                .list("records")
                .size();
    }
}
