package io.latchkey.microprofile;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ConnectTimeoutException;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.UnusedReason;
import io.latchkey.client.ViewOptions;
import io.latchkey.client.WhyUnused;
import io.latchkey.client.internal.config.ChangeFeed;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exposes a namespace, or part of one, as properties. Reads are served from memory, which the servers keep up to date.
 * The last known values remain while no server is reachable. Thread-safe.
 */
final class NamespaceConfigSource implements ConfigSource, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceConfigSource.class);
    /**
     * The ordinal of the highest-precedence namespace. It is above all application files, including external ones (up
     * to 260 in Quarkus), and below the environment (300).
     */
    private static final int ORDINAL = 275;

    private static final int ORDINAL_MIN = 261;

    private final String namespace;
    private final int ordinal;
    private final List<ConfigSource> others;
    private final ClientOptions options;

    private final ReentrantLock turn = new ReentrantLock();

    /** The release in use. */
    private volatile KeyProperties release = KeyProperties.EMPTY;
    /** The keys whose values are not in use. Guarded by the lock. */
    private Set<String> refused = Set.of();

    private final PropertyReads reads = new PropertyReads();
    /** Why the latest release is refused, by key. */
    private volatile SortedMap<String, String> faults = new TreeMap<>();

    private final CompletableFuture<Void> firstRead = new CompletableFuture<>();

    /** The changes since the release in use, with null for a deletion. Guarded by the lock. */
    private Map<String, KeyProperties.@Nullable Key> pending = new HashMap<>();

    /** The files whose latest value is malformed, with the reason. Guarded by the lock. */
    private final Map<String, String> malformed = new HashMap<>();
    /** The keys whose last change is unconfirmed, with the reason. Guarded by the lock. */
    private final Map<String, String> doubts = new HashMap<>();

    private volatile @Nullable ConfigClient client;
    private volatile boolean loaded;
    private volatile boolean closed;

    /**
     * Creates an unopened source.
     *
     * @param stronger the number of namespaces that take precedence over this one
     * @param others the other sources, some of which may also take precedence
     */
    NamespaceConfigSource(String namespace, int stronger, List<ConfigSource> others, ClientOptions options) {
        this.namespace = namespace;
        this.ordinal = Math.max(ORDINAL_MIN, ORDINAL - stronger);
        this.others = others;
        this.options = options;
    }

    /**
     * Loads the namespace and subscribes to its changes.
     *
     * @param optional whether the application may start if the namespace is empty or no server is reachable
     * @throws ServiceUnavailableException if the namespace is denied, or is required and cannot be read
     * @throws ConfigFormatException if a value is unusable
     * @throws IllegalStateException if a required namespace has no keys
     */
    NamespaceConfigSource open(boolean optional) {
        boolean open = false;
        try {
            readFirst();
            open = optional || !release.properties().isEmpty();
            if (!open) {
                throw new IllegalStateException("namespace " + namespace
                        + " in latchkey.namespaces has no keys; to allow this, write optional:" + namespace);
            }
        } catch (ConnectTimeoutException e) {
            if (!optional) {
                throw e;
            }
            open = true;
            LOG.warn("Starting without {}; it is loaded as soon as it can be read: {}", this, e.getMessage());
            connectLater();
        } finally {
            if (!open) {
                close();
            }
        }
        return this;
    }

    private void readFirst() {
        ConfigView view = follow(ConfigClient.connect(options));
        try {
            view.readyUnlessStalled(options.requestTimeout());
            firstRead.join();
            if (!faults.isEmpty()) {
                throw new ConfigFormatException(this + " has unusable values: " + faults);
            }
            view.grayKeys().stream()
                    .filter(key -> key.endsWith(KeyProperties.FILE))
                    .forEach(key -> compareWithPublished(view, key));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceUnavailableException("interrupted while reading " + this);
        }
    }

    /**
     * Keeps connecting until a server responds. Does nothing if already connected, since the view reconnects
     * automatically.
     */
    private void connectLater() {
        if (client == null && !closed) {
            // Rejected credentials fail immediately, which would otherwise cause a busy loop.
            CompletableFuture<Void> over = new CompletableFuture<Void>()
                    .completeOnTimeout(null, options.connectTimeout().toMillis(), TimeUnit.MILLISECONDS);
            var unused = ConfigClient.connectAsync(options).whenComplete((connected, failure) -> {
                if (connected != null) {
                    follow(connected);
                } else {
                    var unusedNext = over.thenRunAsync(this::connectLater, Thread::startVirtualThread);
                }
            });
        }
    }

    private ConfigView follow(ConfigClient connected) {
        turn.lock();
        try {
            client = connected;
            if (closed) {
                connected.close();
            }
        } finally {
            turn.unlock();
        }
        return connected.view(namespace, ViewOptions.defaults(), new Follower(), task -> {
            try {
                task.run();
            } finally {
                if (loaded) {
                    firstRead.complete(null);
                }
            }
        });
    }

    /** Updates the properties before returning, because the servers then consider the values applied. */
    private final class Follower implements ConfigListener {
        private @Nullable ConfigView view;
        private @Nullable ChangeFeed feed;

        @Override
        public void onReady(ConfigView all) {
            view = all;
            feed = ChangeFeed.of(all, Set.of());
            loaded = true;
            read(all, feed);
        }

        @Override
        public void onChange(ConfigChange change) {
            if (view != null && feed != null && feed.hasChanged()) {
                read(view, feed);
            }
        }
    }

    private void read(ConfigView view, ChangeFeed feed) {
        turn.lock();
        try {
            Map<String, ChangeFeed.Change> changes = feed.take();
            changes.forEach(this::receive);
            update(view);
            report(view, changes.keySet());
        } finally {
            turn.unlock();
        }
    }

    private void receive(String key, ChangeFeed.Change change) {
        String text = change.text();
        pending.remove(key);
        malformed.remove(key);
        if (change.binary() && key.endsWith(KeyProperties.FILE)) {
            malformed.put(key, "is not valid UTF-8");
        } else if (!Objects.equals(text, release.text(key))) {
            try {
                pending.put(
                        key,
                        text == null
                                ? null
                                : KeyProperties.parse(key, text, options.cipher())
                                        .after(release.key(key)));
            } catch (IllegalArgumentException e) {
                malformed.put(key, String.valueOf(e.getMessage()));
            }
        } else if (change.binary()) {
            LOG.warn("Skipping {}/{}: the value is not valid UTF-8", namespace, key);
        }
    }

    /** Applies the latest release unless a value is unusable. */
    private void update(ConfigView view) {
        KeyProperties next = release.with(pending);
        SortedMap<String, String> found = new TreeMap<>(malformed);
        for (String key : pending.keySet()) {
            // A property that the key no longer defines can have another key's value now.
            Stream.of(next, release)
                    .flatMap(each -> each.key(key).properties().keySet().stream())
                    .flatMap(name -> reads.fault(name, next.properties().getOrDefault(name, "")).stream())
                    .findFirst()
                    .ifPresent(fault -> found.put(key, fault));
        }
        if (!found.isEmpty() && !found.equals(faults)) {
            LOG.warn("{} applies no changes until these values are corrected: {}", this, found);
        }
        faults = found;
        doubts.keySet().removeIf(key -> pending.containsKey(key) || found.containsKey(key));
        if (found.isEmpty()) {
            KeyProperties before = release;
            release = next;
            updateDoubts(view, before);
            pending = new HashMap<>();
        }
    }

    private void updateDoubts(ConfigView view, KeyProperties before) {
        if (!view.hasGrayChanges()) {
            doubts.clear();
            return;
        }
        Set<String> keys = new HashSet<>(view.grayKeys());
        pending.keySet().stream().filter(key -> release.text(key) == null).forEach(keys::add);
        for (String key : keys) {
            Stream.of(before, release)
                    .flatMap(each -> each.key(key).properties().keySet().stream())
                    .flatMap(name ->
                            reads
                                    .doubt(
                                            name,
                                            before.properties().get(name),
                                            release.properties().get(name))
                                    .stream())
                    .findFirst()
                    .ifPresent(reason -> doubts.put(key, reason));
        }
    }

    /** Reports on the changed keys, and again on those that were not in use. */
    private void report(ConfigView view, Set<String> changed) {
        Set<String> keys = new HashSet<>(refused);
        Stream.of(changed, pending.keySet(), doubts.keySet()).forEach(keys::addAll);
        refused = new HashSet<>();
        for (String key : keys) {
            // A rollout can accept an override, which therefore must not hide a doubt.
            String doubt = doubts.get(key);
            UnusedReason reason = whyUnused(key);
            if (doubt != null) {
                view.markUnconfirmed(key, doubt);
            } else if (reason != null) {
                view.refuse(key, reason);
            } else {
                view.accept(key);
                continue;
            }
            refused.add(key);
        }
    }

    private @Nullable UnusedReason whyUnused(String key) {
        if (faults.containsKey(key) || pending.containsKey(key)) {
            return WhyUnused.REFUSED.because(
                    faults.getOrDefault(key, "held back because '" + faults.firstKey() + "' is unusable"));
        }
        return release.key(key).changed().stream()
                .flatMap(name -> others.stream()
                        .filter(other -> isAbove(other, name))
                        .map(other -> WhyUnused.OVERRIDDEN.because(nameOf(other, name))))
                .findFirst()
                .orElse(null);
    }

    /** After a start with a gray file, only the properties that differ from the published file count as changed. */
    private void compareWithPublished(ConfigView view, String key) {
        try {
            String published =
                    view.readPublished(key).toCompletableFuture().join().orElse("");
            turn.lock();
            try {
                if (release.text(key) != null) {
                    KeyProperties.Key before = KeyProperties.parse(key, published, options.cipher());
                    release = release.with(Map.of(key, release.key(key).after(before)));
                    report(view, Set.of(key));
                }
            } finally {
                turn.unlock();
            }
        } catch (CompletionException | IllegalArgumentException e) {
            LOG.warn(
                    "Cannot compare the gray value of {}/{} with the published one, so all its properties count as changed: {}",
                    namespace,
                    key,
                    e.getMessage());
        }
    }

    /** Names a source. Sources other than files are recognized by their standard MicroProfile Config ordinals. */
    private static String nameOf(ConfigSource other, String property) {
        return switch (other.getOrdinal()) {
            case 400 -> "the system property " + property;
            case 300 -> "the environment variable for " + property;
            default -> other.getName();
        };
    }

    private boolean isAbove(ConfigSource other, String name) {
        return other.getOrdinal() > getOrdinal() && other.getValue(name) != null;
    }

    @Override
    public Set<String> getPropertyNames() {
        return getProperties().keySet();
    }

    @Override
    public Map<String, String> getProperties() {
        return release.properties();
    }

    @Override
    public @Nullable String getValue(String name) {
        String value = getProperties().get(name);
        if (value != null) {
            reads.add(name, value);
        }
        return value;
    }

    @Override
    public String getName() {
        return "latchkey:" + namespace;
    }

    /** Returns the value of {@code config_ordinal} in the namespace, if it is set. */
    @Override
    public int getOrdinal() {
        String own = getValue(CONFIG_ORDINAL);
        try {
            return own == null ? ordinal : Integer.parseInt(own.strip());
        } catch (NumberFormatException e) {
            LOG.warn("{} of {} must be a number, but is {}; using {}", CONFIG_ORDINAL, this, own, ordinal);
            return ordinal;
        }
    }

    @Override
    public void close() {
        ConfigClient last;
        turn.lock();
        try {
            closed = true;
            last = client;
        } finally {
            turn.unlock();
        }
        if (last != null) {
            last.close();
        }
    }

    @Override
    public String toString() {
        return getName();
    }
}
