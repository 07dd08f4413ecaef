package io.latchkey.spring.internal.refresh;

import io.latchkey.client.WhyUnused;
import io.latchkey.spring.ConfigurationChanged;
import io.latchkey.spring.internal.beans.BeanGraph;
import io.latchkey.spring.internal.beans.BeanObserver;
import io.latchkey.spring.internal.beans.ReconciliationRound;
import io.latchkey.spring.internal.beans.RefreshTarget;
import io.latchkey.spring.internal.beans.RefreshTargets;
import io.latchkey.spring.internal.beans.Rejection;
import io.latchkey.spring.internal.beans.SpringCloudBridge;
import io.latchkey.spring.internal.beans.TrialBinders;
import io.latchkey.spring.internal.beans.WriteFailedException;
import io.latchkey.spring.internal.connection.LogRedaction;
import io.latchkey.spring.internal.environment.ImportedKey;
import io.latchkey.spring.internal.environment.ImportedNamespace;
import io.latchkey.spring.internal.environment.NamespaceSource;
import io.latchkey.spring.internal.environment.PendingChange;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import io.latchkey.spring.internal.environment.ReadTracker;
import io.latchkey.spring.internal.status.KeyStatus;
import io.latchkey.spring.internal.status.StatusEvaluator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Moves the application towards the published state.
 *
 * <p>The pending changes are staged, checked by every {@link RefreshTarget}, written, committed to the environment and
 * announced. If any step fails, all changes of the responsible namespace are rejected, so that the application keeps a
 * whole release. Undoing a failed attempt is the same operation with the accepted state as its goal. Rejected changes
 * stay pending, so they are applied as soon as another change makes them valid. Confined to the refresher thread.
 */
final class Reconciler {
    static final String BEAN = "latchkeyReconciler";

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    final List<ImportedNamespace> namespaces;
    final ReadTracker reads;

    private final ConfigurableApplicationContext context;
    private final ConfigurableEnvironment environment;
    private final BeanObserver observer;
    private final TrialBinders binders;
    private final RefreshTargets targets;
    private final StatusEvaluator statuses;
    private final KnownFailures knownFailures = new KnownFailures();
    private final Map<PendingChange, Rejection> rejected = new HashMap<>();

    private @Nullable SpringCloudBridge cloud;

    Reconciler(
            ConfigurableApplicationContext context,
            List<ImportedNamespace> namespaces,
            ReadTracker reads,
            BeanObserver observer,
            Set<ConfigurableApplicationContext> children) {
        this.context = context;
        this.environment = context.getEnvironment();
        this.namespaces = namespaces;
        this.reads = reads;
        this.observer = observer;
        this.binders = new TrialBinders(context);
        BeanGraph graph = new BeanGraph(context.getBeanFactory(), children);
        this.targets = new RefreshTargets(context, graph, observer);
        this.statuses = new StatusEvaluator(namespaces, graph, reads);
    }

    /** Returns null if the application imports no namespace. */
    static @Nullable Reconciler of(ConfigurableApplicationContext context) {
        return context.getBeanFactory().getSingleton(BEAN) instanceof Reconciler reconciler ? reconciler : null;
    }

    /** Applies the pending changes that are usable, and adds the keys whose {@link #status} may have changed. */
    void reconcile(Set<ImportedKey> affected) {
        reads.muted(() -> {
            cloud = context.getBeanProvider(SpringCloudBridge.class).getIfAvailable();
            targets.update(newRound(), cloud);
            Map<PendingChange, Rejection> earlier = Map.copyOf(rejected);
            rejected.clear();
            knownFailures.start(pending());
            applyPending();
            // Catches up beans that other threads created from the previous state in the meantime.
            targets.update(newRound(), cloud);
            writeAll(prepare());
            namespaces.forEach(namespace -> namespace.prune(environment));
            Map<ImportedKey, KeyStatus> refused = new HashMap<>();
            rejected.forEach((change, rejection) ->
                    refused.put(change.key(), KeyStatus.notInUse(WhyUnused.REFUSED.because(rejection.reason()))));
            affected.addAll(statuses.evaluate(newRound(), targets.all(), refused));
            logNewExceptions(earlier);
        });
    }

    /** Returns null if the key is plainly applied. */
    @Nullable
    KeyStatus status(ImportedKey key) {
        return statuses.status(key);
    }

    /** Returns the properties that await a restart although a later change of their file is applied. Thread-safe. */
    Map<String, String> awaitingRestart() {
        return statuses.awaitingRestart();
    }

    /** Logs the exception behind each rejection once, although every reconciliation checks the change again. */
    private void logNewExceptions(Map<PendingChange, Rejection> earlier) {
        Set<Rejection> logged = new HashSet<>();
        rejected.forEach((change, rejection) -> {
            Rejection before = earlier.get(change);
            boolean isNew = before == null || !before.reason().equals(rejection.reason());
            if (isNew && rejection.thrown() != null && logged.add(rejection)) {
                LOG.warn(
                        "The application threw an exception for the new value of {}",
                        change.key(),
                        loggable(rejection));
            }
        });
    }

    private @Nullable Throwable loggable(Rejection rejection) {
        Throwable thrown = rejection.thrown();
        return thrown == null ? null : LogRedaction.of(context).apply(thrown);
    }

    /** Applies the changes of all namespaces together, since they may depend on each other, and otherwise one by one. */
    private void applyPending() {
        Map<String, Set<PendingChange>> releases = pending().stream()
                .collect(Collectors.groupingBy(PendingChange::namespace, TreeMap::new, Collectors.toSet()));
        for (ImportedNamespace namespace : namespaces) {
            namespace
                    .malformed()
                    .ifPresent(key -> holdBack(
                            Objects.requireNonNullElse(releases.remove(namespace.resource.serverName()), Set.of()),
                            key));
        }
        if (releases.size() > 1
                && attempt(releases.values().stream().flatMap(Set::stream).collect(Collectors.toSet()))
                        .isEmpty()) {
            return;
        }
        for (int before = 0; releases.size() != before; ) {
            before = releases.size();
            releases.values().removeIf(this::apply);
        }
    }

    /** Applies or rejects all changes of a namespace. Returns whether they were applied. */
    private boolean apply(Set<PendingChange> changes) {
        rejected.keySet().removeAll(changes);
        Map<PendingChange, Rejection> culprits = attempt(changes);
        culprits.keySet().stream()
                .map(PendingChange::key)
                .min(Comparator.comparing(ImportedKey::toString))
                .ifPresent(key -> holdBack(changes, key));
        rejected.putAll(culprits);
        return culprits.isEmpty();
    }

    private void holdBack(Set<PendingChange> changes, ImportedKey unusable) {
        String name = unusable.name().isEmpty() ? unusable.toString() : unusable.name();
        Rejection rejection = new Rejection(Rejection.ALL, "held back because '" + name + "' is unusable");
        changes.forEach(change -> rejected.put(change, rejection));
    }

    private Set<PendingChange> pending() {
        return namespaces.stream()
                .flatMap(namespace -> namespace.pending().stream())
                .collect(Collectors.toSet());
    }

    private ReconciliationRound newRound() {
        return new ReconciliationRound(context, reads, observer.validation, binders);
    }

    /** Applies all of these changes or none. Returns the ones to reject, with the reasons. */
    private Map<PendingChange, Rejection> attempt(Set<PendingChange> changes) {
        PropertySnapshot accepted = reads.snapshot();
        boolean applied = false;
        boolean written = false;
        ConfigurationChanged announced = null;
        try {
            stage(changes);
            ReconciliationRound round = prepare();
            PropertyChanges diff = round.since(accepted);
            knownFailures.check(round);
            Map<PendingChange, Rejection> culprits = new HashMap<>();
            round.rejections().forEach(rejection -> culprits.putAll(culprits(rejection, diff, changes)));
            if (!culprits.isEmpty()) {
                return culprits;
            }
            written = true;
            for (Runnable write : round.writes()) {
                try {
                    write.run();
                } catch (WriteFailedException e) {
                    culprits.putAll(remember(e.rejection, round, diff, changes));
                    if (!culprits.isEmpty()) {
                        return culprits;
                    }
                }
            }
            commit();
            Set<String> names = changedNames(round, diff);
            if (!names.isEmpty()) {
                LOG.info("Configuration changed: {}", names.stream().sorted().toList());
                announced = statuses.event(names, round.desired);
                Rejection failure = announce(announced, diff);
                culprits.putAll(failure == null ? Map.of() : remember(failure, round, diff, changes));
            }
            applied = culprits.isEmpty();
            if (applied) {
                namespaces.forEach(namespace -> namespace.accept(changes));
                statuses.accepted(changes, diff);
            }
            return culprits;
        } finally {
            if (!applied) {
                restore(accepted, written, announced);
            }
        }
    }

    private void stage(Collection<PendingChange> changes) {
        namespaces.forEach(namespace -> namespace.stage(environment, changes));
        reads.stage(ImportedNamespace.capture(environment, namespaces, reads.snapshot()));
    }

    private void commit() {
        namespaces.forEach(ImportedNamespace::commit);
        reads.commit();
    }

    private ReconciliationRound prepare() {
        ReconciliationRound round = newRound();
        targets.all().forEach(target -> target.prepare(round));
        return round;
    }

    /** Returns to the accepted state, and announces that if listeners have seen the rejected one. */
    private void restore(PropertySnapshot accepted, boolean written, @Nullable ConfigurationChanged announced) {
        PropertySnapshot abandoned = reads.snapshot();
        namespaces.forEach(namespace -> namespace.stage(environment, List.of()));
        reads.stage(accepted);
        commit();
        if (written) {
            ReconciliationRound round = prepare();
            writeAll(round);
            if (announced != null) {
                announce(statuses.event(announced.names(), accepted), round.since(abandoned));
            }
        }
    }

    /** Writes the accepted state. There is no change to reject, so a target that fails reports itself as stale. */
    private void writeAll(ReconciliationRound round) {
        for (Runnable write : round.writes()) {
            try {
                write.run();
            } catch (WriteFailedException e) {
                LOG.warn("Cannot apply the accepted configuration: {}", e.getMessage(), loggable(e.rejection));
            }
        }
    }

    private Map<PendingChange, Rejection> remember(
            Rejection rejection, ReconciliationRound round, PropertyChanges diff, Set<PendingChange> changes) {
        Map<PendingChange, Rejection> culprits = culprits(rejection, diff, changes);
        if (!culprits.isEmpty()) {
            knownFailures.add(rejection, round.desired, culprits.keySet());
        }
        return culprits;
    }

    /** Returns the changes that caused a rejection. */
    private static Map<PendingChange, Rejection> culprits(
            Rejection rejection, PropertyChanges diff, Set<PendingChange> changes) {
        Set<ImportedKey> keys = diff.keysChanging(rejection.inputs().apply(diff));
        return changes.stream()
                .filter(change -> keys.contains(change.key()))
                .collect(Collectors.toMap(change -> change, change -> rejection));
    }

    /** Returns the changed names, including properties in any source whose placeholders refer to them. */
    private Set<String> changedNames(ReconciliationRound round, PropertyChanges diff) {
        Set<String> names = diff.names();
        if (diff.isEmpty()) {
            return names;
        }
        List<String> referrers = new ArrayList<>();
        round.desired.referrers().forEach(each -> referrers.add(each.spelling()));
        for (PropertySource<?> source : environment.getPropertySources()) {
            // Read from the backing map where there is one, so that wrappers do not decrypt every value.
            if (NamespaceSource.behind(source) == null
                    && source instanceof EnumerablePropertySource<?> listed
                    && source.getSource() instanceof Map<?, ?> values) {
                Arrays.stream(listed.getPropertyNames())
                        .filter(name -> String.valueOf(values.get(name)).contains("${"))
                        .forEach(referrers::add);
            }
        }
        referrers.stream()
                .filter(name -> !diff.affecting(round.references(name)).isEmpty())
                .forEach(names::add);
        return names;
    }

    /** Notifies the listeners. Returns the rejection if one of them throws. */
    private @Nullable Rejection announce(ConfigurationChanged event, PropertyChanges diff) {
        SpringCloudBridge bridge = cloud;
        try {
            reads.unmuted(() -> {
                if (bridge != null) {
                    bridge.publish(event);
                }
                context.publishEvent(event);
            });
            return null;
        } catch (RuntimeException | LinkageError e) {
            LOG.error(
                    "A listener failed on a change of {}",
                    event.names(),
                    LogRedaction.of(context).apply(e));
            Set<ConfigurationPropertyName> changed = diff.under(ConfigurationPropertyName.EMPTY);
            return new Rejection(
                    changes -> changes.under(ConfigurationPropertyName.EMPTY).stream()
                            .filter(changed::contains)
                            .collect(Collectors.toSet()),
                    Rejection.ALL,
                    "a listener failed: " + e.getClass().getName());
        }
    }
}
