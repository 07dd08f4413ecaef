package io.latchkey.spring.internal.environment;

import io.latchkey.client.ConfigEntry;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigView;
import io.latchkey.client.UnusedReason;
import io.latchkey.client.WhyUnused;
import io.latchkey.spring.internal.document.KeyContent;
import io.latchkey.spring.internal.document.NamespaceReader;
import io.latchkey.spring.internal.document.PropertyDocument;
import io.latchkey.spring.internal.document.UnreadableKeysException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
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
public final class ImportedNamespace {

    public final LatchkeyResource resource;
    public final ReadTracker reads;

    private final NamespaceReader reader;
    private final Map<String, NamespaceSource> sources = new LinkedHashMap<>();
    private final Map<String, KeyContent> accepted = new TreeMap<>();
    private final Map<String, PendingChange> pending = new TreeMap<>();

    /** For the files that were gray at startup, the properties that differ from the published file. */
    private final Map<ImportedKey, Set<String>> grayAtStartup = new HashMap<>();

    /** Keys whose published value is malformed, with the reason. */
    private Map<String, String> unreadable = Map.of();

    /** Keys with binary values, which define no property. */
    private Set<String> binary = Set.of();

    private volatile Map<String, String> published = Map.of();
    private volatile List<NamespaceSource> committed = List.of();
    private volatile boolean startedGray;
    private volatile boolean loadedLive;

    ImportedNamespace(LatchkeyResource resource, ReadTracker reads) {
        this.resource = resource;
        this.reads = reads;
        this.reader = new NamespaceReader(resource.toString(), resource.configNames, resource.cipher());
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
            read(view);
        }
        if (!unreadable.isEmpty()) {
            throw new UnreadableKeysException(List.copyOf(unreadable.values()));
        }
        accept(pending());
        if (view != null) {
            view.grayKeys().stream().filter(reader::isFile).forEach(key -> compareWithPublished(view, key, log));
        }
        for (PropertyDocument document : reader.documents(accepted)) {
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

    /** Reads what is published and updates the pending changes. */
    public void read(ConfigView view) {
        Map<String, String> texts = view.snapshot();
        Map<String, String> problems = new TreeMap<>();
        Set<String> others = new HashSet<>(view.keys());
        others.removeIf(key -> texts.containsKey(key) || !isBinary(view, key));
        for (String key : others) {
            if (reader.isFile(key) || accepted.containsKey(key)) {
                problems.put(key, new ImportedKey(this, key) + " is not valid UTF-8; publish it as UTF-8");
            }
        }
        Map<String, PendingChange> before = new HashMap<>(pending);
        pending.clear();
        for (String key : PropertyChanges.union(texts, accepted)) {
            String text = texts.get(key);
            if (problems.containsKey(key) || Objects.equals(text, textOf(accepted.get(key)))) {
                continue;
            }
            PendingChange known = before.get(key);
            try {
                boolean same = known != null && Objects.equals(text, textOf(known.content()));
                pending.put(key, same ? known : new PendingChange(new ImportedKey(this, key), parse(key, text)));
            } catch (UnreadableKeysException e) {
                problems.put(key, String.valueOf(e.getMessage()));
            }
        }
        unreadable = problems;
        binary = others;
        published = texts;
    }

    private static boolean isBinary(ConfigView view, String key) {
        try {
            view.entry(key);
            return false; // It has just been created, so another refresh follows.
        } catch (ConfigFormatException _) {
            return true;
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

    /** Returns the name of the namespace on the servers, which several imports can share. */
    public String serverName() {
        return resource.prefix.split("/", 2)[0];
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

    /** Returns whether {@link #read} has already seen the current version of a key. */
    public boolean isSettled(ConfigView view, String key) {

        try {
            return view.entry(key).map(ConfigEntry::value).equals(Optional.ofNullable(published.get(key)))
                    && !binary.contains(key);
        } catch (ConfigFormatException e) {
            return false;
        }
    }

    /** Returns whether the application started with gray changes. Thread-safe. */
    public boolean startedGray() {
        return startedGray;
    }

    /** Returns the keys that {@link #read} saw last. Thread-safe. */
    public Set<String> publishedKeys() {
        return Set.copyOf(published.keySet());
    }

    /** Returns whether no key is published. */
    boolean isEmpty() {
        return published.isEmpty() && binary.isEmpty();
    }

    public List<PendingChange> pending() {
        return List.copyOf(pending.values());
    }

    /** Records that the application uses these changes. Changes of other namespaces are ignored. */
    public void accept(Collection<PendingChange> changes) {
        apply(changes, accepted);
        pending.values().removeAll(changes);
    }

    private void apply(Collection<PendingChange> changes, Map<String, KeyContent> contents) {
        for (PendingChange change : changes) {
            if (change.key().namespace().equals(this)) {
                contents.compute(change.key().name(), (key, old) -> change.content());
            }
        }
    }

    /** Returns the accepted keys that are not files, with the property that each defines. */
    public Map<String, String> plainKeys() {
        Map<String, String> properties = new HashMap<>();
        accepted.keySet().stream()
                .filter(key -> !key.isEmpty() && !reader.isFile(key))
                .forEach(key -> properties.put(key, NamespaceReader.propertyOf(key)));
        return properties;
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
        Map<String, KeyContent> contents = new TreeMap<>(accepted);
        apply(changes, contents);
        List<String> profiles = List.of(environment.getActiveProfiles());
        List<PropertyDocument> active = reader.documents(contents).stream()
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
        return !other.namespace.equals(this) && !other.namespace.reads.hasContext();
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
