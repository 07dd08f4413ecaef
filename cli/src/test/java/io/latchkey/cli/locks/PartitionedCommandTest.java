package io.latchkey.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class PartitionedCommandTest {
    /** Needs longer to stop than the margin of a 6 s session. The file exists while it works. */
    private static final String JOB = "trap 'sleep 2; rm \"$0\"; exit' TERM; : >\"$0\"; while :; do sleep 1; done";

    /** The successor of each kind of command. */
    private static final Map<String, Function<LockClient, CompletionStage<?>>> SUCCESSORS = Map.of(
            "lock one", client -> client.lock("one").acquireAsync(AcquireOptions.waitForever()),
            "lock read --shared", client -> client.lock("read").acquireAsync(AcquireOptions.waitForever()),
            "lock first --and second", client -> client.lock("second").acquireAsync(AcquireOptions.waitForever()),
            "elect leader", client -> client.election("leader").campaign());

    @Test
    void command_has_ended_before_its_successor_starts(@TempDir Path dir) throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"));
                FaultProxy proxy =
                        new FaultProxy(URI.create("//" + server.clientAddress()).getPort());
                LockClient client = LockClient.connect(ClientOptions.builder(server.clientAddress())
                        .sessionTimeout(Duration.ofSeconds(40))
                        .connectTimeout(Waiting.BOUND)
                        .build())) {
            List<CompletableFuture<CliRun>> runs = new ArrayList<>();
            for (String command : SUCCESSORS.keySet()) {
                List<String> all = new ArrayList<>(List.of(command.split(" ", -1)));
                all.addAll(List.of("--server", proxy.address(), "--session", "6s", "--timeout", "5m", "--"));
                all.addAll(List.of("sh", "-c", JOB, dir.resolve(command).toString()));
                runs.add(CompletableFuture.supplyAsync(
                        () -> CliRun.of(all.toArray(String[]::new)), task -> new Thread(task).start()));
                Waiting.until("the command works", () -> Files.exists(dir.resolve(command)));
            }
            List<CompletionStage<Boolean>> overlaps = new ArrayList<>();
            SUCCESSORS.forEach((command, successor) ->
                    overlaps.add(successor.apply(client).thenApply(granted -> Files.exists(dir.resolve(command)))));
            proxy.blackhole();

            for (CompletionStage<Boolean> overlap : overlaps) {
                assertThat(Waiting.get(overlap)).isFalse();
            }
            for (CompletableFuture<CliRun> run : runs) {
                CliRun.assertFails(Waiting.get(run), ExitCode.LOST, "LOST");
            }
        }
    }
}
