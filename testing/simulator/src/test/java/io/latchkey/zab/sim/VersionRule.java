package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Counts the versions of configuration keys where clients look for them, in the transaction of each change, deletions
 * too; as the server's rule does it, but without what a revision says.
 */
final class VersionRule implements WriteRule {
    static final String HISTORY = "/latchkey/history";

    private static final Pattern KEY = Pattern.compile("/config(/[^/]+)(/[^/]+)");

    /** The node that counts the changes of the key at that path; null if there is no key. */
    static @Nullable String counter(String path) {
        Matcher key = KEY.matcher(path);
        return key.matches() ? HISTORY + key.group(1) + key.group(2) : null;
    }

    /** The one above it. */
    static String folder(String counter) {
        return counter.substring(0, counter.lastIndexOf('/'));
    }

    @Override
    public List<Txn> additionalTxns(DataTree before, Txn op, Context context) {
        String path = changed(op);
        String counter = path == null ? null : counter(path);
        if (counter == null) {
            return List.of();
        }
        List<Txn> also = new ArrayList<>();
        ZNode node = before.node(counter);
        int version = node == null ? 0 : node.stat().version() + 1;
        if (before.node(folder(counter)) == null) {
            also.add(create(folder(counter)));
        }
        also.add(node == null ? create(counter) : new Txn.SetData(counter, null, version));
        also.add(create(counter + "/" + (version + 1)));
        return also;
    }

    private static @Nullable String changed(Txn op) {
        if (op instanceof Txn.Create create) {
            return create.path();
        } else if (op instanceof Txn.SetData set) {
            return set.path();
        }
        return op instanceof Txn.Delete delete ? delete.path() : null;
    }

    private static Txn create(String path) {
        return new Txn.Create(path, null, Acl.OPEN, NodeKind.PERSISTENT, 0);
    }
}
