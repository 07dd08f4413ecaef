package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The time after a start or an outage in which instances reconnect. The delivery status is held in memory, so it may
 * lack running instances until then. Thread-safe.
 */
final class ReconnectWindow {
    private static final long LENGTH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier nanoClock;

    /** Null while the server does not serve. */
    private volatile @Nullable Start start;

    private record Start(long nanos, long zxid) {}

    ReconnectWindow(LocalTreeView view, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        observe(view);
        view.addListener(batch -> observe(view));
    }

    private void observe(LocalTreeView view) {
        if (!view.state().serving()) {
            start = null;
        } else if (start == null) {
            start = new Start(nanoClock.getAsLong(), view.tree().zxid());
        }
    }

    /** Returns whether instances of the namespace have had the time to reconnect, or it is newer than the outage. */
    boolean hasElapsed(DataTree tree, String namespace) {
        Start since = start;
        ZNode node = tree.node(ConfigKey.namespacePath(namespace));
        return since != null
                && (nanoClock.getAsLong() - since.nanos() >= LENGTH_NANOS
                        || node == null
                        || node.czxid() > since.zxid());
    }
}
