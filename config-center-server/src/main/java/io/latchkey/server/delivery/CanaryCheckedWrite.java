package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.tree.Request;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * A promotion that fails if an instance has rejected the gray values. That includes an instance that has since exited,
 * which the values may have caused.
 *
 * @param promoted matches the gray release that the write publishes
 */
public record CanaryCheckedWrite(ConfigWrite promotion, Predicate<GrayRelease> promoted, DeliveryTable deliveries)
        implements ConfigWrite {
    @Override
    public String namespace() {
        return promotion.namespace();
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return promotion.keys(config);
    }

    @Override
    public List<Request> prerequisites(ConfigTree config, Provenance by) {
        return promotion.prerequisites(config, by);
    }

    @Override
    public boolean isExpensive() {
        return true;
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        WritePlan plan = promotion.plan(config, by);
        GrayReleaseStore.read(config.tree(), namespace()).stream()
                .filter(promoted)
                .forEach(release -> requireAccepted(config, release));
        return plan;
    }

    /** The message has neither names nor reasons, because the caller may lack read permission. */
    private void requireAccepted(ConfigTree config, GrayRelease release) {
        long refusing = deliveries.withDeparted(config.tree(), namespace()).stream()
                .filter(entry -> entry.receipt().refused().stream().anyMatch(remark -> refuses(remark, release)))
                .map(entry -> entry.subscriber().instance())
                .distinct()
                .count();
        if (refusing > 0) {
            throw new ConfigWriteException(
                    ConfigFailureReason.CANARY_REFUSED,
                    refusing + (refusing == 1 ? " instance has" : " instances have")
                            + " rejected these values; nothing was changed. Abort the change, or have a user with"
                            + " administer permission override this with a reason (CLI: --override -m REASON)");
        }
    }

    private static boolean refuses(DeliveryRemark remark, GrayRelease release) {
        return remark.kind() == DeliveryRemark.Kind.REFUSED
                && remark.version() == DeliveryRemark.grayVersion(release.number())
                && release.items().stream().anyMatch(item -> item.key().key().equals(remark.key()));
    }
}
