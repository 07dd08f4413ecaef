package io.latchkey.spring.internal.environment;

import io.latchkey.spring.internal.document.PropertyDocument;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The property source for one document of a namespace. It is updated in place, because libraries such as Jasypt wrap
 * the sources that they find. A change is first staged, which makes it visible only to the staging thread, so that the
 * application never sees a value that is then rejected. Any thread may read.
 */
public final class NamespaceSource extends MapPropertySource implements OriginLookup<String> {
    /** Not a valid property name. Looking it up returns this source through any wrapper. */
    static final String SELF = "latchkey: the source";

    public final Namespace namespace;
    private final Properties properties;

    /** @param document the initial content, or null for none */
    NamespaceSource(Namespace namespace, String name, @Nullable PropertyDocument document) {
        this(namespace, name, new Properties(document));
    }

    private NamespaceSource(Namespace namespace, String name, Properties properties) {
        super(name, properties);
        this.namespace = namespace;
        this.properties = properties;
        properties.source = this;
    }

    /** Unwraps a source; returns null if it is not backed by a namespace. */
    public static @Nullable NamespaceSource behind(PropertySource<?> source) {
        return source.getProperty(SELF) instanceof NamespaceSource ours ? ours : null;
    }

    public static @Nullable NamespaceSource behind(ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof PropertySource<?> underlying ? behind(underlying) : null;
    }

    /** Returns all namespace sources of an environment, highest precedence first. */
    public static Set<NamespaceSource> in(ConfigurableEnvironment environment) {
        Set<NamespaceSource> found = new LinkedHashSet<>();
        environment.getPropertySources().forEach(source -> collect(source, found));
        return found;
    }

    private static void collect(PropertySource<?> source, Set<NamespaceSource> found) {
        NamespaceSource ours = behind(source);
        if (source instanceof CompositePropertySource several) {
            several.getPropertySources().forEach(each -> collect(each, found));
        } else if (ours != null) {
            found.add(ours);
        }
    }

    /** Shows a document, or nothing if it is null, to the calling thread only. */
    void stage(@Nullable PropertyDocument document) {
        properties.staged = new Staged(Thread.currentThread(), properties.committed.replacedBy(document));
    }

    /** Shows the staged document to all threads. */
    void commit() {
        properties.committed = properties.visible();
        properties.staged = null;
    }

    /** Returns the document that the calling thread sees. */
    public @Nullable PropertyDocument document() {
        return properties.visible().document();
    }

    /** Returns a value without its origin. */
    static String plain(Object value) {
        return String.valueOf(value instanceof OriginTrackedValue tracked ? tracked.getValue() : value);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        Object value = super.getProperty(name);
        return value instanceof OriginTrackedValue tracked ? tracked.getValue() : value;
    }

    /** Returns the same array until the content changes, which keeps Spring Boot's cache check cheap. */
    @Override
    public String[] getPropertyNames() {
        return properties.visible().names();
    }

    @Override
    public @Nullable Origin getOrigin(String name) {
        return Origin.from(super.getProperty(name));
    }

    private record Content(@Nullable PropertyDocument document, Map<String, Object> values, String[] names) {
        static final Content NONE = new Content(null, Map.of(), new String[0]);

        @SuppressWarnings("ReferenceEquality") // A file that has not changed is the same object.
        Content replacedBy(@Nullable PropertyDocument next) {
            if (next == null || next == document) {
                return next == null ? NONE : this;
            }
            String[] nextNames = next.names();
            return new Content(next, next.properties(), Arrays.equals(names, nextNames) ? names : nextNames);
        }
    }

    private record Staged(Thread thread, Content content) {}

    /** A live view, because some libraries keep the map instead of the source. */
    private static final class Properties extends AbstractMap<String, Object> {
        private volatile Content committed;
        private volatile @Nullable Staged staged;
        private @Nullable NamespaceSource source;

        Properties(@Nullable PropertyDocument document) {
            committed = Content.NONE.replacedBy(document);
        }

        Content visible() {
            Staged trial = staged;
            return trial != null && trial.thread().equals(Thread.currentThread()) ? trial.content() : committed;
        }

        @Override
        public @Nullable Object get(Object name) {
            return SELF.equals(name) ? source : visible().values().get(name);
        }

        @Override
        public boolean containsKey(Object name) {
            return SELF.equals(name) || visible().values().containsKey(name);
        }

        @Override
        public Set<Entry<String, Object>> entrySet() {
            return visible().values().entrySet();
        }
    }
}
