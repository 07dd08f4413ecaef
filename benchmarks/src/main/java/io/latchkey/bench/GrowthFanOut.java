package io.latchkey.bench;

import static io.latchkey.bench.GrowthFixture.PROBE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.PropertyKeyConst;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import io.latchkey.client.ConfigView;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.jspecify.annotations.Nullable;

/** Publishes one large value, and waits until each of many subscribers has it. */
final class GrowthFanOut implements GrowthCase.Operation {
    /** Lets the subscribers send their next requests. */
    private static final int SETTLE_MS = 300;

    /** Connects one subscriber, which passes on each text that may contain the value. */
    interface Protocol {
        void subscribe(GrowthFanOut fanOut, Consumer<String> received) throws Exception;
    }

    private final GrowthFixture fixture;
    private final GrowthHttp http;
    private final String padding;
    private final boolean gray;
    private final Semaphore arrived = new Semaphore(0);
    private volatile String marker;
    private volatile @Nullable Exception failure;
    private int grayRelease;

    /** @param gray whether the value is a gray release that selects every subscriber */
    GrowthFanOut(GrowthFixture fixture, Protocol protocol, int valueBytes, boolean gray) throws Exception {
        this.fixture = fixture;
        this.http = fixture.own(fixture.cluster.http());
        this.padding = "a \"value\" ".repeat(valueBytes / 10);
        this.gray = gray;
        marker = fixture.publish();
        for (int i = 0; i < fixture.size; i++) {
            protocol.subscribe(this, new Subscriber());
            await(1);
        }
    }

    @Override
    public void reset() throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(SETTLE_MS);
    }

    /** The latest gray release takes precedence, so the previous one can end without reaching the subscribers. */
    @Override
    public void run() throws IOException, InterruptedException {
        marker = fixture.newValue();
        JsonObject change = JsonObject.of("key", PROBE, "value", marker + padding);
        JsonObject request = JsonObject.of("changes", List.of(change));
        if (gray) {
            request.put("addresses", List.of("127.0.0.0/8"));
        }
        fixture.http.send("POST", fixture.api + (gray ? "/gray" : "/releases"), request.encode());
        await(fixture.size);
        if (gray && ++grayRelease > 1) {
            fixture.http.send("DELETE", fixture.api + "/gray/" + (grayRelease - 1), "");
        }
    }

    private void await(int subscribers) throws IOException, InterruptedException {
        for (int second = 0; !arrived.tryAcquire(subscribers, 1, TimeUnit.SECONDS); second++) {
            if (failure != null || second == GrowthFixture.TIMEOUT_SECONDS) {
                throw new IOException(arrived.availablePermits() + " of " + subscribers
                        + " subscribers received the value; last error: " + failure);
            }
        }
    }

    /** Counts each value once. */
    private final class Subscriber implements Consumer<String> {
        private String seen = "";

        @Override
        public synchronized void accept(String text) {
            String expected = marker;
            if (!seen.equals(expected) && text.contains(expected)) {
                seen = expected;
                arrived.release();
            }
        }
    }

    /** One round of a protocol over HTTP, which returns the state for the next. */
    private interface Poll {
        String after(String state) throws IOException, InterruptedException;
    }

    private void repeat(Poll poll) {
        Thread thread = Thread.startVirtualThread(() -> {
            try {
                for (String state = ""; ; ) {
                    state = poll.after(state);
                }
            } catch (IOException | InterruptedException | RuntimeException e) {
                failure = e; // Also when the fixture is closed, after which it is not read.
            }
        });
        fixture.own(thread::interrupt);
    }

    /** Finds a field without parsing the whole response, which would take more CPU time than sending it. */
    private static String field(String json, String name) {
        int from = json.indexOf("\"" + name + "\":") + name.length() + 3;
        int to = from;
        while (",}".indexOf(json.charAt(to)) < 0) {
            to++;
        }
        return json.substring(from, to).replace("\"", "");
    }

    // The protocols.

    void subscriptions(Consumer<String> received) {
        String id = UUID.randomUUID().toString();
        JsonObject request = JsonObject.of("id", id, "instance", id, "sequence", 0, "waitMs", 50_000);
        repeat(cursor -> {
            request.put("cursor", cursor).put("sequence", request.getInteger("sequence") + 1);
            String response = http.send("POST", fixture.api + "/subscriptions", request.encode());
            received.accept(response);
            return field(response, "cursor");
        });
    }

    void changes(Consumer<String> received) {
        repeat(zxid -> {
            String response =
                    http.get(fixture.api + "/changes" + (zxid.isEmpty() ? "" : "?waitMs=50000&after=" + zxid));
            received.accept(zxid.isEmpty() ? marker : response);
            return field(response, "zxid");
        });
    }

    void events(Consumer<String> received) {
        repeat(_ -> {
            try (Stream<String> lines = http.client()
                    .send(http.request("GET", fixture.api + "/events", ""), BodyHandlers.ofLines())
                    .body()) {
                received.accept(marker);
                lines.forEach(received);
            }
            throw new IOException("the event stream has ended");
        });
    }

    void javaClient(Consumer<String> received) throws IOException, InterruptedException {
        ConfigView view = fixture.configClient().view(fixture.namespace).ready(Duration.ofMinutes(1));
        view.onChange(_ -> view.get(PROBE).ifPresent(received));
        view.get(PROBE).ifPresent(received);
    }

    void watches(Consumer<String> received) throws IOException, InterruptedException {
        CuratorCache cache = fixture.own(CuratorCache.build(fixture.curator(), "/config/" + fixture.namespace));
        cache.listenable().addListener((_, _, node) -> {
            if (node != null && node.getData() != null) {
                received.accept(new String(node.getData(), UTF_8));
            }
        });
        cache.start();
    }

    void springCloudConfig(Consumer<String> received) {
        repeat(state -> {
            String response = http.get("/spring/" + fixture.namespace + "/default", "X-Config-State", state);
            received.accept(response);
            return field(response, "state");
        });
    }

    void apollo(Consumer<String> received) {
        repeat(id -> {
            String known = "[{\"namespaceName\":\"application\",\"notificationId\":" + (id.isEmpty() ? -1 : id) + "}]";
            String changed = http.get("/apollo/notifications/v2?cluster=default&appId=" + fixture.namespace
                    + "&notifications=" + URLEncoder.encode(known, UTF_8));
            if (changed.isEmpty()) {
                return id;
            }
            received.accept(http.get("/apollo/configs/" + fixture.namespace + "/default/application"));
            return field(changed, "notificationId");
        });
    }

    void nacosHttp(Consumer<String> received) {
        String configs = "/nacos/v1/cs/configs";
        repeat(md5 -> {
            String key = PROBE + "\2DEFAULT_GROUP\2" + md5 + "\2" + fixture.namespace + "\1";
            String changed = http.send(
                    "POST",
                    configs + "/listener",
                    "Listening-Configs=" + URLEncoder.encode(key, UTF_8),
                    "Content-Type",
                    "application/x-www-form-urlencoded",
                    "Long-Pulling-Timeout",
                    "30000");
            if (changed.isEmpty()) {
                return md5;
            }
            String path = configs + "?group=DEFAULT_GROUP&dataId=" + PROBE + "&tenant=" + fixture.namespace;
            HttpResponse<String> response = http.client().send(http.request("GET", path, ""), BodyHandlers.ofString());
            received.accept(response.body());
            return response.headers().firstValue("Content-MD5").orElseThrow(() -> new IOException(response.body()));
        });
    }

    void nacosGrpc(Consumer<String> received) throws Exception {
        if (fixture.cluster.deployment().ca() != null) {
            throw new UnsupportedOperationException("the TLS settings of Nacos' client apply to its whole JVM");
        }
        ConfigUser.NacosUser.configureProcess(fixture.dir);
        Properties settings = new Properties();
        settings.setProperty(
                PropertyKeyConst.SERVER_ADDR, URI.create(http.url()).getAuthority());
        settings.setProperty(PropertyKeyConst.NAMESPACE, fixture.namespace);
        ConfigService client = NacosFactory.createConfigService(settings);
        fixture.own(client::shutDown);
        received.accept(client.getConfigAndSignListener(PROBE, "DEFAULT_GROUP", 60_000, new AbstractListener() {
            @Override
            public void receiveConfigInfo(String value) {
                received.accept(value);
            }
        }));
    }
}
