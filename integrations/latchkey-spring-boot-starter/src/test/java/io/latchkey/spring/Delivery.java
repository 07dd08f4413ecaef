package io.latchkey.spring;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import io.latchkey.test.LatchkeyServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;

/** Reads the delivery status of a change. */
public record Delivery(LatchkeyServer server, ConfigClient admin, String namespace) {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** Returns a client whose session survives the pauses of a heavily loaded machine. */
    public static ConfigClient publisher(LatchkeyServer server) {
        return server.configClient("admin", options -> options.sessionTimeout(Duration.ofSeconds(40)));
    }

    /** Publishes the values as one release, and waits until the only instance has reported their status. */
    public String of(Map<String, String> values) throws IOException, InterruptedException {
        ConfigRelease release = admin.release();
        values.forEach((key, value) -> release.put(namespace + "/" + key, value));
        return settled(release.publish().toCompletableFuture().join());
    }

    /** Long-polls until the application has reported on a change. The test's timeout is the limit. */
    public String settled(long zxid) throws IOException, InterruptedException {
        String url = server.httpUrl() + "/api/v1/namespaces/" + namespace + "/delivery?zxid=" + zxid;
        String known = "";
        while (true) {
            String report = HTTP.send(
                            HttpRequest.newBuilder(URI.create(url + known)).build(), BodyHandlers.ofString())
                    .body();
            if (report.contains("\"pending\":0") && report.contains("\"application\"")) {
                return report;
            }
            known = "&waitMs=1000&known=" + new JsonObject(report).getString("revision", "");
        }
    }
}
