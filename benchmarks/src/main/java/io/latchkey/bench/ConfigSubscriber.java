package io.latchkey.bench;

import com.ctrip.framework.apollo.ConfigChangeListener;
import com.ctrip.framework.apollo.ConfigService;
import com.ctrip.framework.apollo.model.ConfigChange;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A client that receives configuration. */
interface ConfigSubscriber extends Closeable {
    /** The namespace, group or application of all keys. */
    String NAMESPACE = "bench";

    /** Subscribes to a key. The listener is called on one of the client's threads with each new value. */
    void subscribe(String key, Consumer<String> listener) throws Exception;

    /** Uses Apollo's client, which is a singleton: only the first instance in a JVM determines the server. */
    final class ApolloSubscriber implements ConfigSubscriber {
        private final List<ConfigChangeListener> listeners = new ArrayList<>();

        ApolloSubscriber(String metaUrl, Path cacheDir) {
            System.setProperty("app.id", NAMESPACE);
            System.setProperty("apollo.meta", metaUrl);
            System.setProperty("apollo.cache-dir", cacheDir.toString());
            // The default of two requests per second would delay the values of a benchmark, but not a single release.
            System.setProperty("apollo.loadConfigQPS", "1000");
            System.setProperty("apollo.longPollQPS", "1000");
        }

        @Override
        public void subscribe(String key, Consumer<String> listener) {
            ConfigChangeListener onChange = event -> {
                ConfigChange change = event.getChange(key);
                if (change != null) {
                    listener.accept(change.getNewValue());
                }
            };
            listeners.add(onChange);
            ConfigService.getAppConfig().addChangeListener(onChange);
        }

        /** Removes the listeners. The client has no way to stop its daemon threads. */
        @Override
        public void close() {
            listeners.forEach(listener -> ConfigService.getAppConfig().removeChangeListener(listener));
        }
    }
}
