package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.beans.BeanRecord.Lifetime;
import io.latchkey.spring.internal.document.FailureMessages;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;

/**
 * A bean that is not a singleton. A refresh-scoped bean is re-created if its inputs or those of its dependencies have
 * changed. That happens while the change is still staged, so other threads never create it from a rejected value.
 */
final class ScopedBeanTarget implements RefreshTarget {
    private final BeanRecord record;
    private final BeanGraph graph;
    private final @Nullable SpringCloudBridge cloud;

    ScopedBeanTarget(BeanRecord record, BeanGraph graph, @Nullable SpringCloudBridge cloud) {
        this.record = record;
        this.graph = graph;
        this.cloud = cloud;
    }

    private Set<ConfigurationPropertyName> inputs(PropertyChanges changes) {
        Set<ConfigurationPropertyName> found = record.inputs(changes);
        if (record.lifetime == Lifetime.REFRESH && !changes.isEmpty()) {
            graph.dependenciesOf(record).forEach(each -> found.addAll(each.refreshableInputs(changes)));
        }
        return found;
    }

    @Override
    public void prepare(ReconciliationRound round) {
        if (record.lifetime == Lifetime.REFRESH && cloud != null) {
            round.write(() -> {
                if (!inputs(round.since(record.snapshot())).isEmpty()) {
                    recreate(cloud, round);
                }
            });
        }
    }

    private void recreate(SpringCloudBridge scope, ReconciliationRound round) {
        record.createdFrom(round.desired);
        try {
            round.reads.unmuted(() -> scope.destroy(record.name));
            // Constructor arguments are resolved before the observer is notified, so they are traced here.
            round.reads.trace(record.direct, () -> round.context.getBean(record.name));
        } catch (RuntimeException e) {
            String cause =
                    NestedExceptionUtils.getMostSpecificCause(e).getClass().getName();
            String reason = "bean '" + record.displayName() + "' cannot be created with it: "
                    + FailureMessages.withoutValue(e, cause);
            throw new WriteFailedException(new Rejection(this::inputs, reason).causedBy(e), e);
        }
    }

    @Override
    public void report(StatusReport report) {
        if (record.lifetime == Lifetime.REQUEST) {
            return;
        }
        for (PropertySnapshot created : record.snapshots()) {
            report.unconfirmed(
                    created,
                    inputs(report.since(created)),
                    "existing instances of bean '" + record.displayName() + "' keep the previous value");
        }
        Class<?> type = record.type;
        if (record.lifetime == Lifetime.REFRESH && type != null) {
            report.copies(record, CopyDetector.Origin.anyFieldOf(type), this::inputs, false);
        }
    }
}
