package io.latchkey.zab.tree;

import java.util.List;
import java.util.stream.Collectors;

/** Formats a transaction for display, with its type and path but no data. */
public final class TxnFormatter {
    private static final int PATH_CHARS_MAX = 200;
    private static final int OPS_MAX = 5;

    private TxnFormatter() {}

    public static String of(Txn txn) {
        return switch (txn) {
            case Txn.Create t -> "create " + abbreviate(t.path());
            case Txn.Delete t -> "delete " + abbreviate(t.path());
            case Txn.SetData t -> "setData " + abbreviate(t.path());
            case Txn.SetAcl t -> "setACL " + abbreviate(t.path());
            case Txn.Multi t -> "multi " + all(t.ops());
            case Txn.Extended t -> of(t.main()) + " with " + all(t.also());
            case Txn.OpenSession t -> "openSession " + Long.toHexString(t.id());
            case Txn.AttachSession t -> "attachSession " + Long.toHexString(t.id());
            case Txn.CloseSession t -> closed(t.id(), t.delayed().size());
            case Txn.CloseCrowdedSession t -> closed(t.id(), t.delayed().size());
            case Txn.Failed t -> "refused: " + t.why();
            case Txn.Noop _ -> "noop";
        };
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
