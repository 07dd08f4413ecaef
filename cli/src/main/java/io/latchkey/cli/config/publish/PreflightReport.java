package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.PreflightRequest;
import io.latchkey.server.api.config.PreflightResult;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What the server predicts about a bulk operation before its first write.
 *
 * @param irreversible what an undo would not restore
 */
record PreflightReport(int releases, int changed, long memoryBytes, List<String> irreversible) {
    /** The server simulates every change before it responds, which takes seconds for a large namespace. */
    private static final Duration SIMULATION_TIME = Duration.ofSeconds(45);

    static final PreflightReport NONE = new PreflightReport(0, 0, 0, List.of());
    static final String FLAG = "--allow-irreversible";
    static final String FLAG_HELP = "Proceed even if the operation cannot be undone completely.";

    /**
     * Runs the check.
     *
     * @throws CliException if the operation would fail
     */
    static PreflightReport request(ApiClient client, KeyName namespace, PreflightRequest body)
            throws InterruptedException {
        PreflightResult result = client.checkWrite(
                namespace.namespaceApiPath() + "/preflight", body, SIMULATION_TIME, PreflightResult.class);
        return new PreflightReport(
                result.releases(),
                result.changed(),
                result.memoryBytes(),
                result.irreversible().stream()
                        .map(loss -> namespace.namespace() + ": " + loss)
                        .toList());
    }

    static PreflightReport irreversibleBecause(String reason) {
        return new PreflightReport(0, 0, 0, List.of(reason));
    }

    PreflightReport plus(PreflightReport other) {
        return new PreflightReport(
                releases + other.releases,
                changed + other.changed,
                memoryBytes + other.memoryBytes,
                Stream.concat(irreversible.stream(), other.irreversible.stream())
                        .toList());
    }

    boolean isReversible() {
        return irreversible.isEmpty();
    }

    String describeLoss() {
        return "this cannot be undone completely: " + String.join("; ", irreversible);
    }

    /** Reports the findings, and rejects an irreversible operation unless it is a dry run or explicitly allowed. */
    void enforce(boolean dryRun, boolean allowIrreversible, Consumer<String> output) {
        if (isReversible()) {
            return;
        } else if (!dryRun && !allowIrreversible) {
            throw new CliException(
                    ExitCode.CONFLICT, describeLoss() + ". Nothing was changed; add " + FLAG + " to proceed");
        }
        output.accept("WARNING: " + describeLoss() + (allowIrreversible ? "" : ". It requires " + FLAG));
    }
}
