package io.latchkey.spring.internal.connection;

import io.latchkey.client.ServiceUnavailableException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports the configured servers when startup fails because none is reachable, or an import is denied. */
final class ServerNotFoundAnalyzer extends AbstractFailureAnalyzer<ServiceUnavailableException> {
    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, ServiceUnavailableException cause) {
        return new FailureAnalysis(
                "Latchkey: " + cause.getMessage(),
                "Start the server, or set latchkey.servers to its address. If authentication fails, check"
                        + " latchkey.token, latchkey.token-file, or latchkey.user and latchkey.password."
                        + " If permission is denied, add the"
                        + " rule to the role with 'latchkey roles set'. To restart with the last values during an outage, set"
                        + " LATCHKEY_SNAPSHOT_DIR to a persistent directory, and inject clients with an ObjectProvider.",
                cause);
    }
}
