package io.latchkey.client.internal.config;

import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys with their user-visible version. On servers without history, such as ZooKeeper, that is the znode version.
 * Confined to the event loop.
 */
final class KeyReader {
    private final SharedClientState core;

    KeyReader(SharedClientState core) {
        this.core = core;
    }

    /**
     * The result of a read.
     *
     * @param node null unless the code is {@link ResultCode#OK}
     * @param version the key's version
     * @param zxid the zxid of the server's tree
     */
    record ReadResult(ResultCode code, ZkRequest.@Nullable NodeData node, int version, long zxid) {}

    void read(String path, @Nullable ServerSession scope, Consumer<ReadResult> then) {
        String history = KeyHistoryNode.of(core, path);
        if (history == null) {
            readNode(path, scope, then);
            return;
        }
        core.session().submit(Transaction.readKey(path, history), scope, outcome -> {
            if (outcome.code() == ResultCode.UNIMPLEMENTED) {
                readNode(path, scope, then);
            } else if (outcome.ok()) {
                Transaction.KeyReply reply = outcome.get();
                then.accept(new ReadResult(
                        reply.code(), reply.key(), version(reply.key(), reply.history()), outcome.zxid()));
            } else {
                then.accept(new ReadResult(outcome.code(), null, 0, outcome.zxid()));
            }
        });
    }

    private void readNode(String path, @Nullable ServerSession scope, Consumer<ReadResult> then) {
        core.session().submit(ZkRequest.readNode(path, null), scope, outcome -> then.accept(plain(outcome)));
    }

    private static ReadResult plain(RequestResult<ZkRequest.NodeData> outcome) {
        ZkRequest.NodeData node = outcome.ok() ? outcome.get() : null;
        return new ReadResult(outcome.code(), node, version(node, null), outcome.zxid());
    }

    private static int version(ZkRequest.@Nullable NodeData node, @Nullable NodeStat history) {
        return history != null ? of(history) : node == null ? 0 : node.stat().version();
    }

    /** Returns the version of the key with this history node. */
    static int of(NodeStat history) {
        return history.version() + 1;
    }
}
