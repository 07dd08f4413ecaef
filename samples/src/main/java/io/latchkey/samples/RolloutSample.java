package io.latchkey.samples;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs eight instances that share a database, and rolls out a pool size that is safe for one but not for half of them. */
@Command(
        name = "rollout",
        description = "Roll out a harmful value to eight instances and watch the automatic rollback.",
        footer = {
            "  latchkey-sample rollout              then see the outcome in the admin UI, or with",
            "  latchkey rollout status rollout-sample",
            "  latchkey-sample rollout --value 12   a value that reaches all instances"
        })
final class RolloutSample extends SampleCommand {
    private static final String NAMESPACE = "rollout-sample";
    private static final String KEY = "pool.max";
    private static final int INSTANCES = 8;
    private static final int PUBLISHED = 10;
    private static final int CONNECTIONS_MAX = 100;
    private static final long POLL_MS = 200;

    @Option(
            names = "--value",
            paramLabel = "N",
            defaultValue = "25",
            description = "Pool size to roll out. Default: ${DEFAULT-VALUE}.")
    private int value;

    @Option(
            names = "--api",
            paramLabel = "URL",
            defaultValue = "http://localhost:8080",
            description = "URL of the HTTP API. Default: ${DEFAULT-VALUE}.")
    private String api = "";

    private final HttpClient http = HttpClient.newHttpClient();

    /** The connections that all instances hold in the simulated database. */
    private final AtomicInteger connections = new AtomicInteger(INSTANCES * PUBLISHED);

    @Override
    public Integer call() throws InterruptedException {
        List<ConfigClient> clients = new ArrayList<>();
        try {
            send("PUT", "keys/" + KEY, Integer.toString(PUBLISHED));
            for (int i = 1; i <= INSTANCES; i++) {
                String name = "orders-" + i;
                ConfigClient client = ConfigClient.connect(
                        optionsBuilder().application("orders").owner(name).build());
                clients.add(client);
                runInstance(name, client.view(NAMESPACE).ready(session));
            }
            System.out.println(INSTANCES + " instances use " + PUBLISHED + " connections each; the database allows "
                    + CONNECTIONS_MAX);
            System.out.println("rolling out " + KEY + " = " + value + " in steps 1,50%,all");
            follow(send("POST", "rollouts", """
                    {"steps": ["1", "50%%", "all"], "holdMs": 3000, "author": "sample", "comment": "larger pool",
                     "changes": [{"key": "%s", "value": "%d"}]}""".formatted(KEY, value)));
            return DONE;
        } catch (IOException e) {
            System.err.println("request to " + api + " failed: " + e);
            System.err.println("Is a server running? Start one with: bin/latchkey dev");
            return LOST;
        } finally {
            clients.forEach(ConfigClient::close);
        }
    }

    /** This is all that an application needs to take part: it applies a value, or rejects it. */
    private void runInstance(String name, ConfigView view) {
        AtomicInteger pool = new AtomicInteger(PUBLISHED);
        view.onChange(change -> {
            int wanted = view.get(KEY, Integer.class, PUBLISHED);
            int more = wanted - pool.get();
            if (connections.getAndUpdate(now -> now + more > CONNECTIONS_MAX ? now : now + more) + more
                    > CONNECTIONS_MAX) {
                view.refuse(KEY, "exceeds the database connection limit");
            } else if (more != 0) {
                System.out.println("  " + name + ": pool " + pool.getAndSet(wanted) + " -> " + wanted);
            }
        });
    }

    /** Prints the rollout's events until it has an outcome that all instances have confirmed. */
    private void follow(String started) throws IOException, InterruptedException {
        String path = "rollouts/" + fields(started, "number").getFirst();
        int printed = 0;
        String status;
        do {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            status = send("GET", path, "");
            String events = status.substring(status.indexOf("\"events\":"));
            List<String> types = fields(events, "type");
            for (; printed < types.size(); printed++) {
                if (!types.get(printed).equals("started")) {
                    System.out.println(types.get(printed).replace('-', ' ') + ": "
                            + fields(events, "summary").get(printed));
                }
            }
        } while (!status.contains("\"outcome\":") || !status.contains("\"mayStillHaveValue\":[]"));
        fields(status, "reason").stream().limit(1).forEach(reason -> System.out.println("reason: " + reason));
        System.out.println("the instances now use " + connections.get() + " connections");
    }

    /** Extracts the values of a field. A real application would use a JSON library. */
    private static List<String> fields(String json, String name) {
        return Pattern.compile("\"" + name + "\":\"?([^\",]*)")
                .matcher(json)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private String send(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(api + "/api/v1/namespaces/" + NAMESPACE + "/" + path))
                .header("Content-Type", method.equals("PUT") ? "text/plain" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException(response.body());
        }
        return response.body();
    }
}
