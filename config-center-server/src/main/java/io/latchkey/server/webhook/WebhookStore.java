package io.latchkey.server.webhook;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the webhooks in a tree and plans changes to them. They are stored under {@link ReservedPath#ACCESS}, which
 * the server hides from all clients, because they contain secrets. Thread-safe.
 */
public record WebhookStore(DataTree tree) {
    public static final int WEBHOOKS_MAX = 20;

    /** Returns all webhooks, sorted by name. */
    public List<Webhook> all() {
        ZNode parent = tree.node(ReservedPath.WEBHOOKS);
        return parent == null
                ? List.of()
                : parent.childNames().stream()
                        .sorted()
                        .map(this::get)
                        .filter(Objects::nonNull)
                        .toList();
    }

    public int count() {
        ZNode parent = tree.node(ReservedPath.WEBHOOKS);
        return parent == null ? 0 : parent.childCount();
    }

    public @Nullable Webhook get(String name) {
        ZNode parent = tree.node(ReservedPath.WEBHOOKS);
        ZNode node = parent == null ? null : parent.child(name);
        byte[] data = node == null ? null : node.data();
        return data == null ? null : Webhook.decode(name, data);
    }

    public WebhookQueue queue(Webhook webhook) {
        return new WebhookQueue(tree, webhook.id());
    }

    /** Returns a transaction that adds the webhook. It fails if another webhook is added first. */
    public Request add(Webhook webhook) {
        List<Request> ops = new ArrayList<>();
        for (String path : List.of(ReservedPath.ACCESS, ReservedPath.WEBHOOKS, ReservedPath.WEBHOOK_STATE)) {
            if (tree.node(path) == null) {
                ops.add(create(path, null));
            }
        }
        ZNode parent = tree.node(ReservedPath.WEBHOOKS);
        ops.add(new Request.SetData(ReservedPath.WEBHOOKS, null, parent == null ? 0 : parent.version()));
        ops.add(create(path(webhook), webhook.encode()));
        WebhookQueue queue = queue(webhook);
        ops.add(create(queue.statusPath(), null));
        ops.add(create(queue.eventsPath(), null));
        return new Request.Multi(ops);
    }

    /**
     * Returns a transaction that removes the webhook. {@link WebhookRule} adds the deletion of its queue, which only
     * the leader can plan without racing against new events.
     */
    public Request remove(Webhook webhook) {
        return new Request.Multi(List.of(
                new Request.Check(queue(webhook).statusPath(), Request.ANY_VERSION),
                new Request.Delete(path(webhook), Request.ANY_VERSION)));
    }

    private static String path(Webhook webhook) {
        return ReservedPath.WEBHOOKS + "/" + webhook.name();
    }

    private static Request create(String path, byte @Nullable [] data) {
        return new Request.Create(path, data, AccessChange.SERVER_ONLY, CreateMode.PERSISTENT);
    }
}
