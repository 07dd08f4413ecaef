package io.latchkey.spring.internal.document;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports the malformed keys, with line numbers, that prevent startup. */
public final class UnreadableKeysAnalyzer extends AbstractFailureAnalyzer<UnreadableKeysException> {
    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, UnreadableKeysException cause) {
        return new FailureAnalysis(
                "Latchkey cannot load an import:" + System.lineSeparator() + cause.getMessage(),
                "Fix the keys, or restore a valid version with: latchkey rollback NAMESPACE/KEY VERSION. For"
                        + " encrypted values, set latchkey.cipher.key-file, or latchkey.cipher.passthrough=true if the"
                        + " application decrypts them itself.",
                cause);
    }
}
