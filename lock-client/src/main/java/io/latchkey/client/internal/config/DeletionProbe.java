package io.latchkey.client.internal.config;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Determines with ordinary reads whether missing keys were deleted, for servers that do not check this themselves, such
 * as ZooKeeper. Confined to the event loop.
 */
final class DeletionProbe {
    /** The pause before a view that was denied, or whose keys are lost, reads again. */
    static final long RETRY_MILLIS = 2_000;

    /** A restore advances the epoch by about twice as much, which elections never do. */
    private static final long RESTORE_ZXIDS = 1L << 47;

    enum Result {
        DELETED,
        DENIED,
        DATA_LOST,
        FAILED
    }

    private final ZkSession session;
    private final KeyPath prefix;
    /** Remembered because new writes erase the signs of a loss. */
    private boolean lost;

    DeletionProbe(ZkSession session, KeyPath prefix) {
        this.session = session;
        this.prefix = prefix;
    }

    /** Signals that the view agrees with the cluster again. */
    void reset() {
        lost = false;
    }

    /** @param missing at least one key, each with the zxid of its value */
    void check(Map<String, Long> missing, ServerSession scope, Consumer<Result> then) {
        long newest = Collections.max(missing.values());
        session.submit(ZkRequest.readNode(prefix.root(), null), scope, root -> {
            if (!root.ok() && root.code() != ResultCode.NO_NODE && root.code() != ResultCode.NO_AUTH) {
                then.accept(Result.FAILED);
                return;
            }
            lost |= root.code() == ResultCode.NO_NODE || root.zxid() < newest;
            if (lost && root.zxid() - newest < RESTORE_ZXIDS) {
                then.accept(Result.DATA_LOST);
            } else {
                readNext(missing.keySet().iterator(), scope, then);
            }
        });
    }

    private void readNext(Iterator<String> keys, ServerSession scope, Consumer<Result> then) {
        if (!keys.hasNext()) {
            then.accept(Result.DELETED);
            return;
        }
        session.submit(ZkRequest.readNode(prefix.pathOf(keys.next()), null), scope, read -> {
            if (read.code() == ResultCode.NO_NODE || (read.ok() && read.get().data() == null)) {
                readNext(keys, scope, then);
            } else {
                // A readable key is missing if the client may not list its parent.
                then.accept(read.ok() || read.code() == ResultCode.NO_AUTH ? Result.DENIED : Result.FAILED);
            }
        });
    }
}
