package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.connection.LogRedaction;
import io.latchkey.spring.internal.document.FailureMessages;
import io.latchkey.spring.internal.environment.BeanReader;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Binds a new value for a {@link LiveRecord}. Its listeners run while the change is staged, so other threads never see
 * a value that one of them rejects.
 */
final class LiveRecordTarget<T> implements RefreshTarget {
    private static final Logger LOG = LoggerFactory.getLogger(LiveRecordTarget.class);

    private final BeanRecord record;
    private final LiveRecord<T> handle;
    private final RecordBinder binder;
    private final ConfigurationPropertyName prefix;

    /** A snapshot from which the handle's accepted value can be bound. */
    private PropertySnapshot accepted;

    private @Nullable PropertySnapshot proposed;

    LiveRecordTarget(BeanRecord record, LiveRecord<T> handle, RecordBinder binder) {
        this.record = record;
        this.handle = handle;
        this.binder = binder;
        this.prefix = ConfigurationPropertyName.of(handle.key());
        this.accepted = record.snapshot();
    }

    private Set<ConfigurationPropertyName> inputs(PropertyChanges changes) {
        return changes.affecting(prefix, record.bound);
    }

    @Override
    public void prepare(ReconciliationRound round) {
        PropertySnapshot committed = round.reads.committed();
        T current = handle.settle(committed);
        accepted = committed.equals(proposed) ? committed : accepted;
        proposed = null;

        try {
            boolean reordered = round.desired.isReorderedSince(accepted, prefix); // Equal maps can differ in order.
            T fresh = inputs(round.since(accepted)).isEmpty() && !reordered
                    ? current
                    : round.reads.trace(record.bound, () -> binder.bind(record.name, handle.type));
            T value = fresh.equals(current) && !reordered ? current : fresh;
            round.write(() -> {
                handle.propose(value, round.desired);
                proposed = round.desired;
            });
            handle.listeners.forEach(listener -> round.writeLast(() -> deliver(listener, value, round)));
        } catch (RuntimeException e) {
            String reason = FailureMessages.withoutValue(e, "cannot be bound to " + handle.type.getSimpleName());
            round.reject(new Rejection(this::inputs, Rejection.ALL, reason).causedBy(e));
        }
    }

    private void deliver(LiveRecord<T>.Listener listener, T value, ReconciliationRound round) {
        if (listener.has(value) || !handle.listeners.contains(listener)) {
            return;
        }
        try {
            round.reads.unmuted(() -> listener.deliver(value));
        } catch (RuntimeException | AssertionError | LinkageError e) {
            LOG.error(
                    "A listener of {} failed",
                    handle,
                    LogRedaction.of(round.context).apply(e));
            String reason = "a listener of " + handle.type.getSimpleName() + " failed: "
                    + e.getClass().getName();
            throw new WriteFailedException(new Rejection(this::inputs, Rejection.ALL, reason), e);
        }
    }

    @Override
    public void report(StatusReport report) {
        PropertySnapshot from = report.current().equals(proposed) ? report.current() : accepted;
        report.restart(from, inputs(report.since(from)), handle + " could not be updated");
        for (BeanReader reader : handle.earlyReaders) {
            if (reader instanceof BeanRecord bean && mayKeepCopy(bean)) {
                for (PropertySnapshot created : bean.snapshots()) {
                    report.unconfirmed(
                            created,
                            ValueObjectTarget.boundChanges(record, prefix, report.since(created)),
                            "bean '" + bean.displayName() + "' read " + handle.type.getSimpleName()
                                    + " when it was created, and has no listener for it");
                }
            }
        }
    }

    private boolean mayKeepCopy(BeanRecord bean) {
        return (bean.lifetime == BeanRecord.Lifetime.SINGLETON || bean.lifetime == BeanRecord.Lifetime.OTHER)
                && handle.listeners.stream().noneMatch(listener -> bean.equals(listener.owner));
    }
}
