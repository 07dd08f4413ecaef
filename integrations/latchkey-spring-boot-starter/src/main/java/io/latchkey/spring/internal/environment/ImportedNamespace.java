package io.latchkey.spring.internal.environment;

import io.latchkey.client.ConfigView;
import io.latchkey.client.UnusedReason;
import io.latchkey.client.WhyUnused;
import io.latchkey.client.internal.config.ChangeFeed;
import io.latchkey.spring.internal.document.KeyContent;
import io.latchkey.spring.internal.document.NamespaceContent;
import io.latchkey.spring.internal.document.NamespaceReader;
import io.latchkey.spring.internal.document.PropertyDocument;
import io.latchkey.spring.internal.document.UnreadableKeysException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * An imported namespace. It distinguishes what is <em>published</em> on the servers from what the application has
 * <em>accepted</em>; only accepted content is in the environment. Each document is a separate property source, so that
 * lists and imports behave as they do in files. Not thread-safe.
 */
public final class ImportedNamespace implements Namespace {

    public final LatchkeyResource resource;
    public final ReadTracker reads;

    private final NamespaceReader reader;
    private final Map<String, NamespaceSource> sources = new LinkedHashMap<>();
    private NamespaceContent accepted;
    private NamespaceContent staged;
    private final Map<String, PendingChange> pending = new TreeMap<>();

    /** Changes that have not been parsed yet. They stay here if a parser throws an error, so that none is lost. */
    private final Map<String, ChangeFeed.Change> received = new TreeMap<>();

    /** For the files that were gray at startup, the properties that differ from the published file. */
    private final Map<ImportedKey, Set<String>> grayAtStartup = new HashMap<>();

    /** Keys whose published value is malformed, with the reason. */
    private final Map<String, String> unreadable = new TreeMap<>();

    /** Keys with binary values, which define no property. */
    private final Set<String> binary = new HashSet<>();

    private final Set<String> published = ConcurrentHashMap.newKeySet();
    private volatile List<NamespaceSource> committed = List.of();
    private volatile boolean startedGray;
    private volatile boolean loadedLive;

    ImportedNamespace(LatchkeyResource resource, ReadTracker reads) {
        this.resource = resource;
        this.reads = reads;
        this.reader = new NamespaceReader(resource.toString(), resource.configNames, resource.cipher());
        this.accepted = reader.empty();
        this.staged = accepted;
    }

    /** Returns the namespaces that have a source in an environment, highest precedence first. */
    public static List<ImportedNamespace> in(ConfigurableEnvironment environment) {
        return NamespaceSource.in(environment).stream()
                .map(source -> (ImportedNamespace) source.namespace)
                .distinct()
                .toList();
    }

    /** Captures the sources as the calling thread sees them, at the cost of their changes since an earlier snapshot. */
    public static PropertySnapshot capture(
            ConfigurableEnvironment environment, List<ImportedNamespace> namespaces, PropertySnapshot earlier) {
        Set<NamespaceSource> all = new LinkedHashSet<>(NamespaceSource.in(environment));
        namespaces.forEach(namespace -> all.addAll(namespace.sources()));
        return earlier.next(all);
    }

    @Override
    public LatchkeyResource resource() {
        return resource;
    }

    /**
     * Accepts everything that is published, during startup.
     *
     * @param view null if no server is reachable
     * @return the sources, lowest precedence first; Spring Boot drops those for other profiles
     * @throws UnreadableKeysException if keys are malformed
     */
    List<NamespaceSource> load(@Nullable ConfigView view, Consumer<String> log) {
        startedGray = view != null && view.hasGrayChanges();
        if (view != null) {
            loadedLive = view.state() == ConfigView.State.LIVE;
            read(ChangeFeed.of(view, Set.of()).take());
        }
        if (!unreadable.isEmpty()) {
            throw new UnreadableKeysException(List.copyOf(unreadable.values()));
        }
        staged = contentWith(pending());
        accept(pending());
        if (view != null) {
            view.grayKeys().stream().filter(reader::isFile).forEach(key -> compareWithPublished(view, key, log));
        }
        for (PropertyDocument document : accepted.documents()) {
            sources.put(document.name(), new NamespaceSource(this, document.name(), document));
        }
        committed = List.copyOf(sources.values());
        return committed;
    }

    private void compareWithPublished(ConfigView view, String key, Consumer<String> log) {
        try {
            String text = view.readPublished(key).toCompletableFuture().join().orElse(null);
            Map<String, List<Object>> before = valuesOf(parse(key, text));
            Map<String, List<Object>> after = valuesOf(accepted.get(key));
            Set<String> changed = PropertyChanges.union(before, after);
            changed.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
            grayAtStartup.put(new ImportedKey(this, key), changed);
        } catch (CompletionException | UnreadableKeysException e) {
            log.accept("Cannot compare the gray value of " + new ImportedKey(this, key)
                    + " with the published one, so all its properties count as changed: " + e.getMessage());
        }
    }

    /** Returns the values of each property in all sections of a file. */
    private static Map<String, List<Object>> valuesOf(@Nullable KeyContent file) {
        Map<String, List<Object>> values = new HashMap<>();
        for (PropertyDocument section : file == null ? List.<PropertyDocument>of() : file.documents()) {
            section.properties()
                    .forEach((name, value) -> values.computeIfAbsent(name, same -> new ArrayList<>())
                            .add(List.of(section.name(), String.valueOf(value))));
        }
        return values;
    }

    /** Returns the properties that a gray release had changed in each file when the application started. */
    public Map<ImportedKey, Set<String>> grayAtStartup() {
        return Map.copyOf(grayAtStartup);
    }

    /** Takes note of what has been published, and updates the pending changes. */
    public void read(Map<String, ChangeFeed.Change> changes) {
        received.putAll(changes);
        for (Iterator<Map.Entry<String, ChangeFeed.Change>> all =
                        received.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<String, ChangeFeed.Change> each = all.next();
            read(each.getKey(), each.getValue());
            all.remove();
        }
    }

    private void read(String key, ChangeFeed.Change change) {
        include(published, key, !change.isDeletion());
        include(binary, key, change.binary());
        unreadable.remove(key);
        PendingChange known = pending.remove(key);
        String text = change.text();
        if (change.binary() && (reader.isFile(key) || accepted.get(key) != null)) {
            unreadable.put(key, new ImportedKey(this, key) + " is not valid UTF-8; publish it as UTF-8");
        } else if (!Objects.equals(text, textOf(accepted.get(key)))) {
            try {
                boolean same = known != null && Objects.equals(text, textOf(known.content()));
                pending.put(key, same ? known : new PendingChange(new ImportedKey(this, key), parse(key, text)));
            } catch (UnreadableKeysException e) {
                unreadable.put(key, String.valueOf(e.getMessage()));
            }
        }
    }

    private static void include(Set<String> keys, String key, boolean included) {
        if (included) {
            keys.add(key);
        } else {
            keys.remove(key);
        }
    }

    /** Returns the first malformed key, which holds back all changes of its namespace. */
    public Optional<ImportedKey> malformed() {
        return unreadable.keySet().stream().findFirst().map(key -> new ImportedKey(this, key));
    }

    /** Returns the keys whose values are ignored because they are not text. */
    public Set<String> binaryKeys() {
        return binary;
    }

    /** Returns whether the application started with values from a server. Thread-safe. */
    public boolean loadedLive() {
        return loadedLive;
    }

    private @Nullable KeyContent parse(String key, @Nullable String text) {
        return text == null ? null : reader.read(key, text);
    }

    private static @Nullable String textOf(@Nullable KeyContent content) {
        return content == null ? null : content.text();
    }

    /** Returns whether the application started with gray changes. Thread-safe. */
    public boolean startedGray() {
        return startedGray;
    }

    /** Returns the keys that {@link #read} saw last. Thread-safe. */
    public Set<String> publishedKeys() {
        return Set.copyOf(published);
    }

    /** Returns whether no key is published. */
    boolean isEmpty() {
        return published.isEmpty();
    }

    public List<PendingChange> pending() {
        return List.copyOf(pending.values());
    }

    /** Records that the application uses these changes, which it has staged. Those of other namespaces are ignored. */
    public void accept(Collection<PendingChange> changes) {
        accepted = staged;
        changes.forEach(change -> pending.remove(change.key().name(), change));
    }

    private NamespaceContent contentWith(Collection<PendingChange> changes) {
        Map<String, @Nullable KeyContent> own = new HashMap<>();
        for (PendingChange change : changes) {
            if (change.key().namespace().equals(this)) {
                own.put(change.key().name(), change.content());
            }
        }
        return accepted.with(own);
    }

    public Collection<NamespaceSource> sources() {
        return sources.values();
    }

    /** Returns the keys that are not in use for a reason other than their effect on beans, with the reason. */
    public Map<String, UnusedReason> problems(ConfigurableEnvironment environment) {
        Map<String, UnusedReason> problems = new HashMap<>();
        MutablePropertySources all = environment.getPropertySources();
        PropertySource<?> anchor = all.get(resource.toString());
        if (anchor != null && !(anchor instanceof NamespaceSource)) {
            // A library such as Jasypt has wrapped the sources that existed at startup, but not those added since.
            UnusedReason reason = WhyUnused.RESTART.because(
                    anchor.getClass().getSimpleName() + " does not process files that were added after startup");
            for (NamespaceSource source : sources.values()) {
                PropertyDocument document = source.document();
                if (document != null
                        && document.key() != null
                        && all.get(source.getName()) instanceof NamespaceSource) {
                    problems.put(document.key(), reason);
                }
            }
        }
        unreadable.forEach((key, reason) -> problems.put(key, WhyUnused.REFUSED.because(reason)));
        return problems;
    }

    /** Shows the accepted content with these changes to the calling thread, until the next {@link #commit}. */
    public void stage(ConfigurableEnvironment environment, Collection<PendingChange> changes) {
        staged = contentWith(changes);
        List<String> profiles = List.of(environment.getActiveProfiles());
        List<PropertyDocument> active = staged.documents().stream()
                .filter(document -> document.activation().matches(environment))
                .sorted(Comparator.comparingInt(document -> precedence(document, profiles)))
                .toList()
                .reversed();
        MutablePropertySources all = environment.getPropertySources();
        sources.values().forEach(source -> source.stage(null));
        reinstall(environment);
        Set<NamespaceSource> present = NamespaceSource.in(environment);
        NamespaceSource above = null;
        for (PropertyDocument document : active) {
            NamespaceSource source =
                    sources.computeIfAbsent(document.name(), name -> new NamespaceSource(this, name, null));
            source.stage(document);
            if (all.contains(source.getName()) || !present.contains(source)) {
                above = insert(source, above, all);
            }
        }
    }

    /**
     * Restores the sources that Spring Cloud's refresh endpoint has replaced by loading the import again. Nothing updates
     * its copies, and they lack the keys that are denied or lost. Thread-safe.
     */
    public void reinstall(ConfigurableEnvironment environment) {
        MutablePropertySources all = environment.getPropertySources();
        for (NamespaceSource source : committed) {
            if (all.get(source.getName()) instanceof NamespaceSource other && isAbandoned(other)) {
                all.replace(source.getName(), source);
            }
        }
    }

    private boolean isAbandoned(NamespaceSource other) {
        return !other.namespace.equals(this) && !((ImportedNamespace) other.namespace).reads.hasContext();
    }

    /** Shows the staged content to all threads. */
    public void commit() {
        sources.values().forEach(NamespaceSource::commit);
        committed = List.copyOf(sources.values());
    }

    /** Removes empty sources. One that a library has wrapped stays, so that it is still wrapped if its file returns. */
    public void prune(ConfigurableEnvironment environment) {
        MutablePropertySources all = environment.getPropertySources();
        Set<NamespaceSource> present = NamespaceSource.in(environment);
        sources.values().removeIf(source -> {
            if (source.document() != null) {
                return false;
            }
            boolean unwrapped = all.get(source.getName()) instanceof NamespaceSource;
            if (unwrapped) {
                all.remove(source.getName());
            }
            return unwrapped || !present.contains(source);
        });
        committed = List.copyOf(sources.values());
    }

    /** Places a source, with any wrapper, after {@code above}. Returns the anchor for the next source. */
    private static @Nullable NamespaceSource insert(
            NamespaceSource source, @Nullable NamespaceSource above, MutablePropertySources all) {
        PropertySource<?> present = all.get(source.getName());
        if (above == null) {
            return present == null ? null : source;
        }
        // A document's own imports precede it, so sources of one namespace need not be adjacent.
        if (present == null || all.precedenceOf(source) < all.precedenceOf(above)) {
            all.addAfter(above.getName(), present == null ? source : present);
        }
        return source;
    }

    /** Plain keys override all files, and files for a later profile override other files. */
    private static int precedence(PropertyDocument document, List<String> profiles) {
        if (document.key() == null) {
            return Integer.MAX_VALUE;
        }
        return document.profile() == null ? 0 : 2 + profiles.indexOf(document.profile());
    }
}
