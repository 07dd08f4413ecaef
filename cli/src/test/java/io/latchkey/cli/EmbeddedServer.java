package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An in-process server for commands to connect to. */
public final class EmbeddedServer implements AutoCloseable {
    private final Vertx vertx;
    private final String api;
    private final String clientAddress;

    /** @param data the data directory, which the server creates */
    public EmbeddedServer(Path data) throws Exception {
        this(data, 0);
    }

    /** @param httpPort the HTTP port, or 0 for a free port */
    public EmbeddedServer(Path data, int httpPort) throws Exception {
        this(data, Map.of(Settings.HTTP_PORT, Integer.toString(httpPort)));
    }

    /** @param extraSettings settings in addition to the data directory; ports default to free ports */
    public EmbeddedServer(Path data, Map<Setting<?>, String> extraSettings) throws Exception {
        Map<Setting<?>, String> all = new HashMap<>(Map.of(
                Settings.DATA_DIR,
                data.toString(),
                Settings.CLIENT_PORT,
                "0",
                Settings.HTTP_PORT,
                "0",
                // the default costs 0.5 s of CPU time per password, which times out commands on a busy machine
                Settings.HTTP_PASSWORD_ROUNDS,
                "10000"));
        all.putAll(extraSettings);
        ServerConfig config = ServerConfig.of(SettingsLoader.load(null, Map.of(), all));
        vertx = NodeProcess.vertx(config);
        NodeVerticle verticle = new NodeVerticle(config, problem -> {
            throw new AssertionError("unexpected fatal server error", problem);
        });
        Waiting.get(vertx.deployVerticle(verticle).toCompletionStage());
        Waiting.until("the server is ready", verticle::isReady);
        api = "http://127.0.0.1:" + verticle.httpPort();
        clientAddress = "127.0.0.1:" + verticle.clientPort();
    }

    public String clientAddress() {
        return clientAddress;
    }

    public String api() {
        return api;
    }

    /** Runs a command against this server. */
    public CliRun run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--api", api));
        return CliRun.of(all.toArray(String[]::new));
    }

    /** Runs a command that must succeed, and returns its standard output. */
    public String runOk(String... arguments) {
        CliRun run = run(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    /** Returns the state of a rollout, such as {@code aborted}. */
    public String rolloutState(String namespace, int number) {
        CliRun status = run("rollout", "status", namespace, Integer.toString(number), "-o", "json");
        assertThat(status.out()).as(status.err()).isNotEmpty();
        return new JsonObject(status.out()).getString("state");
    }

    @Override
    public void close() throws Exception {
        Waiting.get(vertx.close().toCompletionStage());
    }
}
