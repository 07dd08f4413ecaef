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
 * Gives a namespace, or a part of one, as properties. They are read from memory, which follows the servers. When no
 * server answers, the last known values stay. Any thread.
 */
final class NamespaceConfigSource implements ConfigSource, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceConfigSource.class);
    /**
     * Of the namespace that wins over all others. Higher than all files of an application, also those beside it: these
     * have up to 260 in Quarkus. Lower than the environment, which has 300.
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
    /** Keys that are not in use; guarded by the lock. */
    private Set<String> refused = Set.of();

    private volatile @Nullable ConfigClient client;
    private volatile boolean closed;

    /**
     * Has not read anything yet.
     *
     * @param stronger how many namespaces win over this one
     * @param others   of which some may win, too
     */
    NamespaceConfigSource(String namespace, int stronger, List<ConfigSource> others, ClientOptions options) {
        this.namespace = namespace;
        this.ordinal = Math.max(ORDINAL_MIN, ORDINAL - stronger);
        this.others = others;
        this.options = options;
        this.reader = new KeyProperties(namespace, options.cipher());
    }

    /**
     * Reads the namespace, and follows it from then on.
     *
     * @param optional whether the application also starts without the namespace; then its properties appear as soon as
     *                 there is a server
     * @throws ServiceUnavailableException if the namespace can't be read, unless it is optional
     * @throws IllegalStateException       if the namespace has no keys, unless it is optional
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
     * Connects until there is a server. Does nothing if there is a connection already, since its view goes on by
     * itself.
     */
    private void connectLater() {
        if (client == null && !closed) {
            // a server that refuses the sign-in does so at once, and would be asked without end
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

    /** Has the new properties before it returns, since the servers take the values for applied then. */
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

    /** The ordinals of what is no file are those that MicroProfile Config gives them. */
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

    /** The value of {@code config_ordinal} in the namespace, if there is one. */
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
     * Makes properties of keys. The key {@code pool/max} is the property {@code pool.max}. A key whose name ends in
     * {@code .properties} is a file: its properties lie below the folder of the key. One thread at a time.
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
        /** The files by key. */
        private final Map<String, File> files = new HashMap<>();

        /** Files that can't be read as they are now, with the reason. */
        private final Map<String, String> faulty = new HashMap<>();

        /** The properties that each key has changed last. */
        private Map<String, Set<String>> changed = Map.of();

        private boolean begun;

        /**
         * A file.
         *
         * @param content when it last had no error
         * @param changed the properties that its last version has changed; all if nobody knows
         */
        private record File(String text, Properties content, Set<String> changed) {}

        /** @param cipher decrypts values in files; null leaves them as they are */
        KeyProperties(String namespace, @Nullable ConfigCipher cipher) {
            this.cipher = cipher;
            this.namespace = namespace;
        }

        /** Reads all keys. If a file has an error, its last good contents are used, and the log says why. */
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
            properties.putAll(plain); // if a property is also in a file, the key of its own wins
            return Map.copyOf(properties);
        }

        /** Files that can't be read as they are now, with the reason. */
        Map<String, String> faulty() {
            return Map.copyOf(faulty);
        }

        /**
         * The properties that the last version of each key has changed. Others in a file may be overridden for good.
         * After a start nobody knows which these are: then it is all.
         */
        Map<String, Set<String>> changed() {
            return changed;
        }

        /**
         * Without the line end that {@code echo 5s | latchkey put} leaves, and by which {@code 5s} is no time any more.
         * Texts of several lines keep theirs.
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

        /** The line with the only error that such a file can have. */
        private static String place(String text) {
            Matcher bad = BAD_ESCAPE.matcher(text);
            return bad.find() ? ", line " + text.substring(0, bad.end()).lines().count() : "";
        }
    }
}
