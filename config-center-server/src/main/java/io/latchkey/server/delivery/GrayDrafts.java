package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftApprovals;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;

/**
 * Publishes drafts to all clients, or as a gray release if they specify an initial audience. The approval covers the
 * audience, so both cases need the same approval.
 */
public record GrayDrafts(DraftWrite.Publish publish) implements ConfigWrite {
    @Override
    public String namespace() {
        return publish.namespace();
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return publish.keys(config);
    }

    @Override
    public boolean isExpensive() {
        return publish.isExpensive();
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        List<Draft> drafts = publish.publishableDrafts(config);
        Draft first = drafts.get(0);
        for (Draft draft : drafts) {
            if (!draft.initialAudience().equals(first.initialAudience())) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NOT_ACCEPTED,
                        KeyedMessage.of("the drafts for ")
                                .name(first.key().key())
                                .text(" and ")
                                .name(draft.key().key())
                                .text(" have different gray release rules; publish them separately"));
            }
        }
        JsonObject rules = first.audience();
        if (rules == null) {
            return publish.plan(config, by);
        }
        List<GrayRelease.Item> items = drafts.stream()
                .map(draft -> new GrayRelease.Item(draft.key(), draft.value(), draft.base()))
                .toList();
        return new GrayWrite.Start(namespace(), GrayTargeting.of(rules), rules.getInteger("priority", 0), items, 0)
                .plan(config, by.with(DraftApprovals.of(config.tree(), drafts).and(by.approval())))
                .withRequests(DraftWrite.removal(config, drafts));
    }
}
