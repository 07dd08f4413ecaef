package io.latchkey.zab.tree;

import java.util.List;
import java.util.stream.Collectors;

/** Formats a transaction for display, with its type and path but no data. */
public final class TxnFormatter {
    private static final int PATH_CHARS_MAX = 200;
    private static final int OPS_MAX = 5;

    private TxnFormatter() {}

    public static String of(Txn txn) {
        if (txn instanceof Txn.Create t) {
            return "create " + abbreviate(t.path());
        } else if (txn instanceof Txn.Delete t) {
            return "delete " + abbreviate(t.path());
        } else if (txn instanceof Txn.SetData t) {
            return "setData " + abbreviate(t.path());
        } else if (txn instanceof Txn.SetAcl t) {
            return "setACL " + abbreviate(t.path());
        } else if (txn instanceof Txn.Multi t) {
            return "multi " + all(t.ops());
        } else if (txn instanceof Txn.Extended t) {
            return of(t.main()) + " with " + all(t.also());
        } else if (txn instanceof Txn.OpenSession t) {
            return "openSession " + Long.toHexString(t.id());
        } else if (txn instanceof Txn.AttachSession t) {
            return "attachSession " + Long.toHexString(t.id());
        } else if (txn instanceof Txn.CloseSession t) {
            return closed(t.id(), t.delayed().size());
        } else if (txn instanceof Txn.CloseCrowdedSession t) {
            return closed(t.id(), t.delayed().size());
        } else if (txn instanceof Txn.Failed t) {
            return "refused: " + t.why();
        }
        return "noop";
    }

    private static String closed(long session, int delayed) {
        return "closeSession " + Long.toHexString(session) + (delayed == 0 ? "" : " with lock-delay for " + delayed);
    }

    private static String all(List<Txn> txns) {
        String shown = txns.stream().limit(OPS_MAX).map(TxnFormatter::of).collect(Collectors.joining(", "));
        return "(" + shown + (txns.size() > OPS_MAX ? ", and " + (txns.size() - OPS_MAX) + " more)" : ")");
    }

    private static String abbreviate(String path) {
        return path.length() <= PATH_CHARS_MAX ? path : path.substring(0, PATH_CHARS_MAX) + "...";
    }
}
