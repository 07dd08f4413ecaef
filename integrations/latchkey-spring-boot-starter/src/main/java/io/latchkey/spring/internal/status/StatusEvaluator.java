package io.latchkey.spring.internal.status;

import io.latchkey.client.WhyUnused;
import io.latchkey.spring.ConfigurationChanged;
import io.latchkey.spring.internal.beans.BeanGraph;
import io.latchkey.spring.internal.beans.BeanRecord;
import io.latchkey.spring.internal.beans.BeanRecord.Expression;
import io.latchkey.spring.internal.beans.BeanRecord.Lifetime;
import io.latchkey.spring.internal.beans.CopyDetector;
import io.latchkey.spring.internal.beans.ReconciliationRound;
import io.latchkey.spring.internal.beans.RefreshTarget;
import io.latchkey.spring.internal.beans.Rejection;
import io.latchkey.spring.internal.beans.StatusReport;
import io.latchkey.spring.internal.environment.ImportedKey;
import io.latchkey.spring.internal.environment.ImportedNamespace;
import io.latchkey.spring.internal.environment.Lookups;
import io.latchkey.spring.internal.environment.PendingChange;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertyNames;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import io.latchkey.spring.internal.environment.PropertySnapshot.Definition;
import io.latchkey.spring.internal.environment.ReadTracker;
import io.latchkey.spring.internal.environment.StartupReader;
import io.latchkey.spring.internal.environment.TypedReads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Derives the status of each accepted key from the observed reads. A key is applied only if no reader is left with an
 * earlier value of a property that the key defines. Confined to the refresher thread, except for confirmations.
 */
public final class StatusEvaluator {
    /** No code looks this property up by name, so a reader that has read it has enumerated all properties. */
    private static final String ENUMERATION_MARKER = "java.vm.specification.vendor";

    private static final int RECENT_KEYS_MAX = 10_000;

    private final List<ImportedNamespace> namespaces;
    private final BeanGraph graph;
    private final ReadTracker reads;
    private final CopyDetector copies;
    private final ConditionReplay conditions = new ConditionReplay();

    /** The properties that the last change of each key affected, if it is known. Oldest first. */
    private final Map<ImportedKey, Set<String>> lastChanged = new LinkedHashMap<>();

    private final DefinitionStatuses definitions = new DefinitionStatuses(lastChanged);

    /** The statuses that the last evaluation has found, in addition to those of the {@link #definitions}. */
    private Map<ImportedKey, KeyStatus> found = Map.of();

    /** The names that listeners have confirmed, each with the snapshot whose value they applied. */
    private final Map<String, PropertySnapshot> newConfirmations = new ConcurrentHashMap<>();

    /** The confirmations that an evaluation has seen, each reduced to the properties that its name depends on. */
    private final Map<String, PropertySnapshot> confirmations = new HashMap<>();

    private volatile Map<String, String> awaitingRestart = Map.of();

    public StatusEvaluator(List<ImportedNamespace> namespaces, BeanGraph graph, ReadTracker reads) {
        this.namespaces = namespaces;
        this.graph = graph;
        this.reads = reads;
        this.copies = new CopyDetector(graph);
        namespaces.forEach(namespace -> lastChanged.putAll(namespace.grayAtStartup()));
    }

    /** Returns the properties that await a restart although a later change of their file is applied. Thread-safe. */
    public Map<String, String> awaitingRestart() {
        return awaitingRestart;
    }

    /** Creates the event for a snapshot, through which listeners can confirm its values. */
    public ConfigurationChanged event(Set<String> names, PropertySnapshot snapshot) {
        return new ConfigurationChanged(names, name -> {
            newConfirmations.put(name, snapshot);
            reads.notifyNewReader();
        });
    }

    public void accepted(Set<PendingChange> changes, PropertyChanges diff) {
        for (PendingChange change : changes) {
            Map<String, Definition> before = diff.from.byKey().getOrDefault(change.key(), Map.of());
            Map<String, Definition> after = diff.to.byKey().getOrDefault(change.key(), Map.of());
            Set<String> changed = PropertyChanges.union(before, after);
            changed.removeIf(name -> sameValue(before.get(name), after.get(name)));
            lastChanged.remove(change.key());
            lastChanged.put(change.key(), changed);
            definitions.changed(change.key());
        }
        while (lastChanged.size() > RECENT_KEYS_MAX) {
            lastChanged.remove(lastChanged.keySet().iterator().next());
        }
    }

    private static boolean sameValue(@Nullable Definition first, @Nullable Definition second) {
        return first != null && second != null && first.value().equals(second.value());
    }

    /** Returns the status as of the last evaluation, or null if the key is plainly applied. */
    public @Nullable KeyStatus status(ImportedKey key) {
        return found.containsKey(key) ? found.get(key) : definitions.get(key);
    }

    /**
     * Returns the keys whose status may have changed.
     *
     * @param refused the statuses of the keys whose changes were not accepted
     */
    public Set<ImportedKey> evaluate(
            ReconciliationRound round, List<RefreshTarget> targets, Map<ImportedKey, KeyStatus> refused) {
        copies.update();
        Evaluation evaluation = new Evaluation(round);
        evaluation.compareConfirmations();
        targets.forEach(target -> target.report(evaluation));
        graph.all().stream().filter(bean -> bean.lifetime == Lifetime.SINGLETON).forEach(evaluation::oneTimeReads);
        reads.startupReads()
                .forEach((read, lookups) -> evaluation.startupReads(read.reader(), read.snapshot(), lookups));
        evaluation.outdatedConfirmations();
        reads.typed.all().forEach(evaluation::typedRead);

        for (ImportedNamespace namespace : namespaces) {

            namespace
                    .problems(round.context.getEnvironment())
                    .forEach((key, explanation) ->
                            evaluation.add(new ImportedKey(namespace, key), KeyStatus.notInUse(explanation)));
            namespace
                    .binaryKeys()
                    .forEach(key -> evaluation.add(
                            new ImportedKey(namespace, key),
                            new KeyStatus(
                                    KeyStatus.Kind.UNCONFIRMED,
                                    "it defines no property, because it is not valid UTF-8")));
        }

        awaitingRestart = Map.copyOf(evaluation.earlierRestarts);
        Set<ImportedKey> affected = definitions.update(round);
        affected.addAll(found.keySet());
        found = evaluation.statuses;
        found.replaceAll((key, status) -> status.worse(Objects.requireNonNullElse(definitions.get(key), status)));
        found.putAll(refused);
        affected.addAll(found.keySet());
        return affected;
    }

    private final class Evaluation implements StatusReport {
        private final ReconciliationRound round;
        private final Map<ImportedKey, KeyStatus> statuses = new HashMap<>();

        /** For each confirmed name, the changes to its inputs since the confirmation. */
        private final Map<String, PropertyChanges> confirmed = new HashMap<>();

        private final Map<ImportedKey, Set<ConfigurationPropertyName>> recent = new HashMap<>();
        private final Map<String, String> earlierRestarts = new TreeMap<>();
        private final Map<String, Lookups> references = new HashMap<>();
        private final Map<PropertySnapshot, PropertyChanges> changes = new HashMap<>();

        /** The keys whose last change removed a definition, by property or enclosing list. */
        private final Map<ConfigurationPropertyName, List<ImportedKey>> removedBy = new HashMap<>();

        Evaluation(ReconciliationRound round) {
            this.round = round;
            lastChanged.forEach((key, names) -> names.stream()
                    .filter(name -> !defines(key, name))
                    .map(PropertyNames::listOf)
                    .forEach(whole -> removedBy
                            .computeIfAbsent(whole, same -> new ArrayList<>())
                            .add(key)));
        }

        void add(ImportedKey key, KeyStatus status) {
            statuses.merge(key, status, KeyStatus::worse);
        }

        @Override
        public PropertySnapshot current() {
            return round.desired;
        }

        @Override
        public PropertyChanges since(PropertySnapshot earlier) {
            return changes.computeIfAbsent(earlier, from -> round.since(from).withReferrers(this::referencesOf));
        }

        @Override
        public void restart(PropertySnapshot read, Set<ConfigurationPropertyName> properties, String reason) {
            stale(read, properties, KeyStatus.notInUse(WhyUnused.RESTART.because(reason)));
        }

        @Override
        public void unconfirmed(PropertySnapshot read, Set<ConfigurationPropertyName> properties, String reason) {
            stale(read, properties, new KeyStatus(KeyStatus.Kind.UNCONFIRMED, reason));
        }

        @Override
        public void copies(BeanRecord holder, CopyDetector.Origin origin, Rejection.Inputs inputs, boolean asCreated) {
            String inChild = asCreated ? null : copies.findInChildContexts(holder);
            if (inChild != null) {
                unconfirmed(holder.snapshot(), inputs.apply(since(holder.snapshot())), inChild);
            }
            Map<PropertySnapshot, Set<ConfigurationPropertyName>> changed = new HashMap<>();
            for (BeanRecord consumer : graph.all()) {
                if (consumer.lifetime != Lifetime.SINGLETON && consumer.lifetime != Lifetime.OTHER) {
                    continue;
                }
                for (PropertySnapshot created : consumer.snapshots()) {
                    Set<ConfigurationPropertyName> stale = changed.computeIfAbsent(
                            created,
                            same -> asCreated && created.equals(holder.snapshot())
                                    ? Set.of()
                                    : inputs.apply(since(created)));
                    String reason = stale.isEmpty() ? null : copies.find(consumer, holder, origin);
                    if (reason != null) {
                        unconfirmed(created, stale, reason);
                    }
                }
            }
        }

        void oneTimeReads(BeanRecord bean) {
            PropertySnapshot created = bean.snapshot();
            if (since(created).isEmpty()) {
                return;
            }
            String reader = "bean '" + bean.name + "'";
            for (Expression expression : bean.expressions) {
                Set<ConfigurationPropertyName> changed = since(created).affecting(expression.lookups());
                if (!changed.isEmpty() && !resolvesAsBefore(expression)) {
                    restart(created, changed, reader + " read it once, when it was created");
                }
            }
            for (Lookups lookups : List.of(bean.direct, bean.injected)) {
                Set<ConfigurationPropertyName> changed = since(created).affecting(lookups);
                // The bean may hold the Environment, so a later read of the same property may be its own.
                Set<ConfigurationPropertyName> readAgain = since(created).affecting(reads.readLive);
                readAgain.retainAll(changed);
                changed.removeAll(readAgain);
                unconfirmed(created, readAgain, reader + " read it when it was created, and may have kept it");
                opaqueReads(created, lookups, changed, reader + " read it once, when it was created");
            }
        }

        private boolean resolvesAsBefore(Expression expression) {
            try {
                return expression.result().equals(graph.beans.resolveEmbeddedValue(expression.text()));
            } catch (IllegalArgumentException e) {
                return false; // A placeholder can no longer be resolved.
            }
        }

        void startupReads(StartupReader reader, PropertySnapshot read, Lookups lookups) {
            Set<ConfigurationPropertyName> changed = since(read).affecting(lookups);
            if (reader == StartupReader.UNKNOWN || reader == StartupReader.UNREACHABLE) {
                changed.addAll(withinAggregates(read, lookups));
                unconfirmed(
                        read,
                        changed,
                        reader == StartupReader.UNKNOWN
                                ? "a runner, listener or background thread read it during startup"
                                : "a bean in a child context, or an object that is not a bean, read it when Spring set it up");
                return;
            }
            if (reader == StartupReader.CONDITION && !changed.isEmpty()) {
                conditions.replay(
                        round,
                        since(read),
                        changed,
                        (properties, source) ->
                                restart(read, properties, "it decides during startup whether " + source + " exists"));
            }
            opaqueReads(read, lookups, changed, "it was read once, during startup");
        }

        /** The value stays in the environment, because the reader may catch the exception and try another type. */
        void typedRead(TypedReads.Read read) {
            if (!read.converts(round.context.getEnvironment())) {
                Lookups inputs = referencesOf(read.name());
                Set<ConfigurationPropertyName> properties = current().definitionsAmong(inputs).stream()
                        .map(Definition::property)
                        .collect(Collectors.toSet());
                String reason = "'" + read.name() + "' cannot be converted to "
                        + read.type().getSimpleName();
                blame(current(), properties, new KeyStatus(KeyStatus.Kind.REFUSED, reason));
            }
        }

        /** Reports the reads of code that cannot be run again. */
        private void opaqueReads(
                PropertySnapshot read, Lookups lookups, Set<ConfigurationPropertyName> changed, String reason) {
            if (lookups.contains(ENUMERATION_MARKER)) {
                unconfirmed(read, changed, reason + ", along with all other properties");
            } else {
                restart(read, changed, reason);
            }
            unconfirmed(read, withinAggregates(read, lookups), reason.replace(" it ", " its parent "));
        }

        /** Returns the new properties that a reader would have found as entries of a map or list that it bound. */
        private Set<ConfigurationPropertyName> withinAggregates(PropertySnapshot read, Lookups lookups) {
            Set<ConfigurationPropertyName> found = new HashSet<>();
            if (lookups.size() == 0) {
                return found;
            }
            for (ConfigurationPropertyName property : since(read).under(ConfigurationPropertyName.EMPTY)) {
                ConfigurationPropertyName parent = property;
                while (!parent.isEmpty() && !lookups.containsCanonical(parent)) {
                    parent = parent.getParent();
                }
                if (!parent.isEmpty() && !parent.equals(property) && mayBeAggregate(parent, read, lookups)) {
                    found.add(property);
                }
            }
            return found;
        }

        /** Binding a map looks up only entries that exist, whereas binding an object also probes for absent ones. */
        private boolean mayBeAggregate(ConfigurationPropertyName name, PropertySnapshot read, Lookups lookups) {
            return !ReconciliationRound.isDefined(round.sources, name)
                    && lookups.childrenOf(name).stream()
                            .allMatch(child -> child.isLastElementIndexed()
                                    || read.definesAtOrUnder(child)
                                    || (!current().definesAtOrUnder(child) && round.isDefinedAtOrUnder(child)));
        }

        void compareConfirmations() {
            newConfirmations.forEach((name, snapshot) -> {
                confirmations.put(name, inputsOf(name, snapshot));
                newConfirmations.remove(name, snapshot);
            });
            confirmations.forEach((name, applied) -> {
                PropertySnapshot now = inputsOf(name, current());
                confirmed.put(name, new PropertyChanges(applied, now, round.sources).withReferrers(this::referencesOf));
            });
        }

        /** Selects the properties at or under a name, and those in their current placeholders. */
        private PropertySnapshot inputsOf(String name, PropertySnapshot snapshot) {
            ConfigurationPropertyName root = ConfigurationPropertyName.adapt(name, '.');
            List<Definition> inputs = new ArrayList<>(snapshot.definitionsAtOrUnder(root));
            inputs.addAll(snapshot.definitionsAmong(referencesOf(name)));
            current().definitionsAtOrUnder(root).stream()
                    .filter(Definition::hasPlaceholder)
                    .forEach(each -> inputs.addAll(snapshot.definitionsAmong(referencesOf(each.spelling()))));
            return snapshot.select(inputs);
        }

        /** A listener that confirmed one value has replaced what the beans had, so it must confirm the next one too. */
        void outdatedConfirmations() {
            confirmed.forEach((name, later) -> blame(
                    later.from,
                    changedInputs(name, later),
                    new KeyStatus(
                            KeyStatus.Kind.UNCONFIRMED,
                            "a listener confirmed an earlier value of '" + name + "', but not this one")));
        }

        /** Also returns the changed targets of the placeholders under the name, but not those of added or removed ones. */
        private Set<ConfigurationPropertyName> changedInputs(String name, PropertyChanges later) {
            Set<ConfigurationPropertyName> changed = later.under(ConfigurationPropertyName.EMPTY);
            changed.retainAll(later.from.byProperty().keySet());
            changed.retainAll(later.to.byProperty().keySet());
            changed.addAll(covered(name, later));
            return changed;
        }

        private Set<ConfigurationPropertyName> covered(String confirmedName, PropertyChanges changes) {
            return changes.affecting(ConfigurationPropertyName.adapt(confirmedName, '.'), referencesOf(confirmedName));
        }

        private Lookups referencesOf(String name) {
            return references.computeIfAbsent(name, round::references);
        }

        private void stale(PropertySnapshot read, Set<ConfigurationPropertyName> properties, KeyStatus status) {
            if (properties.isEmpty()) {
                return;
            }
            Set<ConfigurationPropertyName> open = new HashSet<>(properties);
            confirmed.forEach((name, later) -> {
                Set<ConfigurationPropertyName> settled = covered(name, since(read));
                settled.removeAll(covered(name, later));
                open.removeAll(settled);
            });
            blame(read, open, status);
        }

        /** Assigns a status to the keys that define these properties or have stopped defining them. */
        private void blame(PropertySnapshot read, Set<ConfigurationPropertyName> properties, KeyStatus status) {
            if (properties.isEmpty()) {
                return;
            }
            for (ConfigurationPropertyName property : properties) {
                for (Definition before : read.byProperty().getOrDefault(property, List.of())) {
                    if (!defines(before.key(), before.spelling())) {
                        blame(before, status);
                    }
                }
            }
            // A list can be defined as one value or by its elements, and is used as a whole.
            Set<ConfigurationPropertyName> wholes =
                    properties.stream().map(PropertyNames::listOf).collect(Collectors.toSet());
            for (Definition each : definitionsByWhole(wholes)) {
                boolean wins = current()
                        .byProperty()
                        .getOrDefault(each.property(), List.of())
                        .contains(each);
                if (wins || reads.everRead.containsLiteral(each.spelling())) {
                    blame(each, status);
                }
            }
            wholes.forEach(whole -> removedBy.getOrDefault(whole, List.of()).forEach(key -> add(key, status)));
        }

        /** A change is judged by the properties that it changed, and not by earlier changes of the same file. */
        private void blame(Definition property, KeyStatus status) {
            ImportedKey key = property.key();
            Set<String> changed = lastChanged.get(key);
            if (changed == null || isAmong(property, recent.computeIfAbsent(key, same -> wholesOf(changed)))) {
                add(key, status);
            } else if (status.kind() == KeyStatus.Kind.RESTART) {
                earlierRestarts.putIfAbsent(key + " (" + property.spelling() + ")", status.reason());
            }
        }

        private boolean isAmong(Definition property, Set<ConfigurationPropertyName> changed) {
            return changed.contains(PropertyNames.listOf(property.property()))
                    || (property.hasPlaceholder()
                            && changed.stream().anyMatch(referencesOf(property.spelling())::containsCanonical));
        }

        private static Set<ConfigurationPropertyName> wholesOf(Set<String> names) {
            return names.stream().map(PropertyNames::listOf).collect(Collectors.toSet());
        }

        private List<Definition> definitionsByWhole(Set<ConfigurationPropertyName> wholes) {
            return wholes.stream()
                    .flatMap(whole -> current().definitionsOf(whole).stream())
                    .filter(each -> each.equals(current().bySpelling().get(each.spelling())))
                    .toList();
        }

        private boolean defines(ImportedKey key, String spelling) {
            return current().byKey().getOrDefault(key, Map.of()).containsKey(spelling);
        }
    }
}
