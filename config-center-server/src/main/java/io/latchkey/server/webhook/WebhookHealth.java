package io.latchkey.server.webhook;

import io.latchkey.server.monitoring.MetricsReport;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** The alerts and metrics of webhooks. They are derived from the tree, so every server reports the same. */
public final class WebhookHealth {
    private static final long LOSS_ALERT_MS = TimeUnit.HOURS.toMillis(1);

    private final Map<String, WebhookQueue> queues = new LinkedHashMap<>();

    public WebhookHealth(DataTree tree) {
        WebhookStore store = new WebhookStore(tree);
        store.all().forEach(webhook -> queues.put(webhook.name(), store.queue(webhook)));
    }

    public List<String> alerts(long nowMs) {
        List<String> alerts = new ArrayList<>();
        queues.forEach((name, queue) -> {
            if (queue.isFailing()) {
                alerts.add("webhook '" + name + "' is failing: "
                        + queue.status().error() + "; pending events: " + queue.pending());
            }
            if (queue.lost() > 0 && nowMs - queue.lostMs() < LOSS_ALERT_MS) {
                alerts.add("webhook '" + name + "' lost events in the last hour (" + queue.lost()
                        + " since it was added); see 'latchkey webhooks list'");
            }
        });
        return alerts;
    }

    public void write(MetricsReport report) {
        add(
                report.gauges(
                        "latchkey_webhook_failing", "1 if a webhook has pending events and its last attempt failed."),
                queue -> queue.isFailing() ? 1 : 0);
        add(
                report.gauges("latchkey_webhook_pending_events", "Events that are queued for a webhook."),
                WebhookQueue::pending);
        add(
                report.counters(
                        "latchkey_webhook_delivered_events_total", "Events that a webhook's receiver accepted."),
                queue -> queue.status().delivered());
        add(
                report.counters(
                        "latchkey_webhook_lost_events_total",
                        "Events discarded because a webhook's queue was full or all attempts failed."),
                WebhookQueue::lost);
    }

    private void add(MetricsReport.Series series, ToLongFunction<WebhookQueue> value) {
        queues.forEach((name, queue) -> series.add(Map.of("webhook", name), value.applyAsLong(queue)));
    }
}
