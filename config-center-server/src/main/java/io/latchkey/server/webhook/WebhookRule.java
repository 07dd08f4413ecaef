package io.latchkey.server.webhook;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues events in the transaction that causes them, so that an event exists if and only if its change is committed.
 * Also deletes the queue of a removed webhook. Confined to one thread.
 */
public final class WebhookRule implements WriteRule {
    /** Limits the growth of a transaction that changes very many namespaces. All webhooks share it equally. */
    private static final int TXN_BYTES_MAX = 640 << 10;

    private static final String DEFINITIONS = ReservedPath.WEBHOOKS + "/";

    private final PendingStores stores;
    private final WebhookEventSource others;
    private @Nullable ZNode parsed;
    private List<Webhook> webhooks = List.of();

    /** @param others the events in addition to those of releases, gray releases and reviews */
    public WebhookRule(PendingStores stores, WebhookEventSource others) {
        this.stores = stores;
        this.others = others;
    }

    @Override
    public List<Txn> finalTxns(DataTree before, Supplier<DataTree> after, List<Change> changes, Context context) {
        for (int i = 0; i < changes.size(); i++) { // Avoid an iterator, because this runs for every write.
            if (changes.get(i) instanceof Change.OfNode change && EventExtractor.isSource(change.path())) {
                return webhooks(before).isEmpty()
                        ? List.of()
                        : enqueue(new EventExtractor(stores, others, before, after.get(), changes, context));
            } else if (changes.get(i) instanceof Change.Deleted deleted
                    && deleted.path().startsWith(DEFINITIONS)) {
                return deleteQueue(before, ZPath.name(deleted.path()));
            }
        }
        return List.of();
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged subtree is the same object.
    private List<Webhook> webhooks(DataTree tree) {
        ZNode definitions = tree.node(ReservedPath.WEBHOOKS);
        if (definitions != parsed) {
            webhooks = new WebhookStore(tree).all();
            parsed = definitions;
        }
        return webhooks;
    }

    private List<Txn> enqueue(EventExtractor transaction) {
        List<WebhookEvent> events = transaction.events();
        List<Txn> txns = new ArrayList<>();
        for (Webhook webhook : webhooks) {
            List<byte[]> bodies = webhook.select(events).stream()
                    .map(event -> event.encode(transaction.context().timeMs()))
                    .toList();
            new WebhookQueue(transaction.before(), webhook.id()).append(bodies, TXN_BYTES_MAX / webhooks.size(), txns);
        }
        return txns;
    }

    private static List<Txn> deleteQueue(DataTree before, String name) {
        WebhookStore store = new WebhookStore(before);
        Webhook removed = store.get(name);
        List<Txn> txns = new ArrayList<>();
        if (removed != null) {
            store.queue(removed).delete(txns);
        }
        return txns;
    }
}
