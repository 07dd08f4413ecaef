package io.latchkey.microprofile;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigCipher;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.ViewOptions;
import io.latchkey.client.WhyUnused;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    private final KeyProperties reader;
    private final ReentrantLock turn = new ReentrantLock();
    private volatile Map<String, String> properties = Map.of();
    /** The keys whose values are not in use. Guarded by the lock. */
    private Set<String> refused = Set.of();

    private volatile @Nullable ConfigClient client;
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
        this.reader = new KeyProperties(namespace, options.cipher());
    }

    /**
     * Loads the namespace and subscribes to its changes.
     *
     * @param optional whether the application may start without the namespace, whose properties then appear once a
     *     server is reachable
     * @throws ServiceUnavailableException if a required namespace cannot be read
     * @throws IllegalStateException if a required namespace has no keys
     */
    NamespaceConfigSource open(boolean optional) {
        boolean open = false;
        try {
            readFirst();
            open = optional || !properties.isEmpty();
            if (!open) {
                throw new IllegalStateException("namespace " + namespace
                        + " in latchkey.namespaces has no keys; to allow this, write optional:" + namespace);
            }
        } catch (ServiceUnavailableException e) {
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
            read(view.ready(options.requestTimeout()));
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
                    var unusedNext = over.thenRunAsync(this::connectLater);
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
        return connected.view(namespace, ViewOptions.defaults().withLastGood(), new Follower(), Runnable::run);
    }

    /** Updates the properties before returning, because the servers then consider the values applied. */
    private final class Follower implements ConfigListener {
        private @Nullable ConfigView view;

        @Override
        public void onReady(ConfigView all) {
            view = all;
            read(all);
        }

        @Override
        public void onChange(ConfigChange change) {
            if (view != null) {
                read(view);
            }
        }
    }

    private void read(ConfigView view) {
        turn.lock();
        try {
            properties = reader.read(view.snapshot());
            Map<String, String> reasons = new HashMap<>(reader.faulty());
            reader.changed()
                    .forEach((key, names) -> names.stream()
                            .flatMap(name -> others.stream()
                                    .filter(other -> isAbove(other, name))
                                    .map(other -> WhyUnused.OVERRIDDEN.because(nameOf(other, name))))
                            .findFirst()
                            .ifPresent(reason -> reasons.putIfAbsent(key, reason)));
            refused.stream().filter(key -> !reasons.containsKey(key)).forEach(view::accept);
            refused = Set.copyOf(reasons.keySet());
            reasons.forEach(view::refuse);
        } finally {
            turn.unlock();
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
        return properties.keySet();
    }

    @Override
    public Map<String, String> getProperties() {
        return properties;
    }

    @Override
    public @Nullable String getValue(String name) {
        return properties.get(name);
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

    /**
     * Converts keys to properties. The key {@code pool/max} is the property {@code pool.max}. A key that ends in {@code
     * .properties} is a file whose properties are nested under the key's directory. Not thread-safe.
     */
    private static final class KeyProperties {
        private static final Logger LOG = LoggerFactory.getLogger(KeyProperties.class);
        private static final String FILE = ".properties";
        private static final Pattern ONE_LINE = Pattern.compile("([^\\r\\n]*)[\\r\\n]+");
        /** As in {@code C:\\users}. */
        private static final Pattern BAD_ESCAPE =
                Pattern.compile("(?m)^(?!\\s*[#!])(?:[^\\\\\\n]|\\\\[^u\\n])*\\\\u(?![0-9a-fA-F]{4})");

        private final String namespace;
        private final @Nullable ConfigCipher cipher;
        private final Map<String, File> files = new HashMap<>();

        /** The files that are currently malformed, with the reason. */
        private final Map<String, String> faulty = new HashMap<>();

        /** The properties affected by each key's last change. */
        private Map<String, Set<String>> changed = Map.of();

        private boolean begun;

        /**
         * A parsed file.
         *
         * @param content its last valid content
         * @param changed the properties affected by its last change, or all if that is unknown
         */
        private record File(String text, Properties content, Set<String> changed) {}

        /** @param cipher decrypts values in files, or null to leave them encrypted */
        KeyProperties(String namespace, @Nullable ConfigCipher cipher) {
            this.cipher = cipher;
            this.namespace = namespace;
        }

        /** Converts all keys. A malformed file is logged and keeps its last valid content. */
        Map<String, String> read(Map<String, String> values) {
            Map<String, String> properties = new HashMap<>();
            Map<String, String> plain = new HashMap<>();
            Map<String, Set<String>> byKey = new HashMap<>();
            new TreeMap<>(values).forEach((key, text) -> {
                if (key.endsWith(FILE)) {
                    String folder = key.substring(0, key.lastIndexOf('/') + 1).replace('/', '.');
                    File file = file(key, text);
                    file.content()
                            .stringPropertyNames()
                            .forEach(name ->
                                    properties.put(folder + name, file.content().getProperty(name)));
                    byKey.put(key, file.changed().stream().map(folder::concat).collect(Collectors.toSet()));
                } else {
                    String name = key.replace('/', '.');
                    plain.put(name, inOneLine(text));
                    byKey.put(key, Set.of(name));
                }
            });
            changed = byKey;
            begun = true;
            files.keySet().retainAll(values.keySet());
            faulty.keySet().retainAll(values.keySet());
            properties.putAll(plain); // A dedicated key takes precedence over the same property in a file.
            return Map.copyOf(properties);
        }

        /** Returns the files that are currently malformed, with the reason. */
        Map<String, String> faulty() {
            return Map.copyOf(faulty);
        }

        /**
         * Returns the properties affected by each key's last change. Other properties of a file may be overridden on
         * purpose. After a start the last change is unknown, so all are returned.
         */
        Map<String, Set<String>> changed() {
            return changed;
        }

        /**
         * Strips the newline that {@code echo 5s | latchkey put} leaves, which would make {@code 5s} an invalid
         * duration. Multi-line values are unchanged.
         */
        private static String inOneLine(String text) {
            Matcher line = ONE_LINE.matcher(text);
            return line.matches() ? line.group(1) : text;
        }

        private File file(String key, String text) {
            File known = files.get(key);
            if (known != null && known.text().equals(text)) {
                return known;
            }
            Properties before = known == null ? new Properties() : known.content();
            File file;
            try {
                Properties now = new Properties();
                now.load(new StringReader(text));
                if (cipher != null) {
                    now.replaceAll((name, value) -> decrypted(name, value, cipher));
                }
                file = new File(text, now, begun ? difference(before, now) : now.stringPropertyNames());
                faulty.remove(key);
            } catch (IOException | IllegalArgumentException e) {
                String instead = before.isEmpty() ? "the file is ignored" : "its last valid content stays in use";
                LOG.warn("{}/{}{}: {}; {}", namespace, key, place(text), e.getMessage(), instead);
                faulty.put(key, "cannot be parsed" + place(text));
                file = new File(text, before, Set.of());
            }
            files.put(key, file);
            return file;
        }

        private static Set<String> difference(Properties before, Properties now) {
            Set<String> names = new HashSet<>(now.stringPropertyNames());
            names.addAll(before.stringPropertyNames());
            names.removeIf(name -> Objects.equals(before.getProperty(name), now.getProperty(name)));
            return names;
        }

        private static Object decrypted(Object name, Object value, ConfigCipher cipher) {
            if (!value.toString().startsWith(AesCipher.PREFIX)) {
                return value;
            }
            try {
                return cipher.decrypt(value.toString().substring(AesCipher.PREFIX.length()));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(name + " cannot be decrypted: " + e.getMessage(), e);
            }
        }

        /** Locates the line with a bad escape, the only possible error in such a file. */
        private static String place(String text) {
            Matcher bad = BAD_ESCAPE.matcher(text);
            return bad.find() ? ", line " + text.substring(0, bad.end()).lines().count() : "";
        }
    }
}
