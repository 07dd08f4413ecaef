/**
 * Webhooks. {@link io.latchkey.server.webhook.WebhookRule} appends events to a replicated queue per webhook, in the
 * transaction that causes them, on the leader's engine thread. {@link io.latchkey.server.webhook.WebhookDispatcher}
 * delivers them from one event loop of the leader.
 *
 * <p>The audit log is not used as the source of events: it is inactive in a cluster without users, it omits drafts and
 * release numbers, and unrelated records evict its entries.
 */
@NullMarked
package io.latchkey.server.webhook;

import org.jspecify.annotations.NullMarked;
