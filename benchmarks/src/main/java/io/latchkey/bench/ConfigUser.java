package io.latchkey.bench;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.PropertyKeyConst;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.client.config.utils.SnapShotSwitch;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.zookeeper.KeeperException;

/** A configuration client with a dedicated connection, as one application instance has. */
interface ConfigUser extends ConfigSubscriber {
    Factory LATCHKEY = servers -> new LatchkeyUser(ConfigClient.connect(servers.connectString()));
    Factory NACOS = NacosUser::new;

    /** Creates clients of one library. */
    interface Factory {
        ConfigUser open(BenchEnsemble servers) throws Exception;
    }

    /** Publishes a value, blocking until the server acknowledges it. */
    void publish(String key, String value) throws Exception;

    /** Uses Latchkey's client. */
    final class LatchkeyUser implements ConfigUser {
        private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);

        private final ConfigClient client;

        LatchkeyUser(ConfigClient client) {
            this.client = client;
        }

        @Override
        public void publish(String key, String value) throws ExecutionException, InterruptedException {
            client.publish(NAMESPACE + "/" + key, value).toCompletableFuture().get();
        }

        @Override
        public void subscribe(String key, Consumer<String> listener) throws InterruptedException {
            ConfigView view = client.view(NAMESPACE).ready(READY_TIMEOUT);
            view.onChange(change -> view.get(key).ifPresent(listener));
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** Uses Curator, with one znode per key and no history. */
    record CuratorUser(CuratorFramework client) implements ConfigUser {
        @Override
        public void publish(String key, String value) throws Exception {
            byte[] data = value.getBytes(StandardCharsets.UTF_8);
            try {
                client.setData().forPath(path(key), data);
            } catch (KeeperException.NoNodeException first) {
                client.create().creatingParentsIfNeeded().forPath(path(key), data);
            }
        }

        @Override
        public void subscribe(String key, Consumer<String> listener) {
            CuratorCache cache = CuratorCache.build(client, path(key), CuratorCache.Options.SINGLE_NODE_CACHE);
            cache.listenable()
                    .addListener((type, before, after) ->
                            listener.accept(new String(after.getData(), StandardCharsets.UTF_8)));
            cache.start();
        }

        private static String path(String key) {
            return "/config/" + NAMESPACE + "/" + key;
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** Uses Nacos' client. */
    final class NacosUser implements ConfigUser {
        private static final String GRPC = "nacos.remote.client.grpc.";
        private static final int TIMEOUT_MS = 60_000;
        private static final int PUBLISH_ATTEMPTS = 10;

        private final ConfigService client;

        /** Removes the disadvantages of running many clients in one JVM on a busy machine. Call before any is created. */
        static void configureProcess(Path cacheDir) {
            // The limit of five equal requests per second is shared by all clients, and would delay the subscribers.
            System.setProperty("limitTime", "1000000");
            for (String timeout : List.of("timeout", "server.check.timeout", "health.timeout")) {
                System.setProperty(GRPC + timeout, Integer.toString(TIMEOUT_MS));
            }
            System.setProperty(GRPC + "pool.core.size", "1"); // Even so, each client has about six threads.
            System.setProperty("nacos.logging.default.config.enabled", "false");
            System.setProperty("JM.SNAPSHOT.PATH", cacheDir.toString());
            // All clients would write the same file, and Latchkey's client writes none by default.
            SnapShotSwitch.setIsSnapShot(false);
            Logger.getLogger("").setLevel(Level.WARNING); // gRPC logs each closed stream.
        }

        NacosUser(BenchEnsemble servers) throws NacosException {
            Properties settings = new Properties();
            settings.setProperty(PropertyKeyConst.SERVER_ADDR, servers.connectString());
            client = NacosFactory.createConfigService(settings);
        }

        @Override
        public void publish(String key, String value) throws NacosException, IOException {
            // The embedded database occasionally rejects concurrent publishes with a lock timeout.
            for (int attempt = 0; attempt < PUBLISH_ATTEMPTS; attempt++) {
                if (client.publishConfig(key, NAMESPACE, value)) {
                    return;
                }
            }
            throw new IOException("Nacos rejected a value for key '" + key + "' " + PUBLISH_ATTEMPTS + " times");
        }

        @Override
        public void subscribe(String key, Consumer<String> listener) throws NacosException {
            // Blocks until connected, because a thousand concurrent connection attempts would time out.
            client.getConfigAndSignListener(key, NAMESPACE, TIMEOUT_MS, new AbstractListener() {
                @Override
                public void receiveConfigInfo(String value) {
                    listener.accept(value);
                }
            });
        }

        @Override
        public void close() throws IOException {
            try {
                client.shutDown();
            } catch (NacosException e) {
                throw new IOException("cannot close a Nacos client: " + e.getMessage(), e);
            }
        }
    }
}
