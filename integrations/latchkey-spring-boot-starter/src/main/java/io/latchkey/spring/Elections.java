package io.latchkey.spring;

import io.latchkey.client.Leadership;
import java.util.Optional;
import java.util.function.Function;

/**
 * A bean that reports whether this instance leads the elections in {@code latchkey.elections}. Its methods do not block
 * or contact a server. Thread-safe.
 *
 * <pre>{@code
 * @Scheduled(fixedDelay = 60_000)
 * void cleanUp() {
 *     if (elections.hasLeadership("scheduler")) { ... }
 * }
 * }</pre>
 */
public final class Elections {
    private final Function<String, Optional<Leadership>> terms;

    /** Creates the bean, which the starter normally does. The argument implements {@link #leadership}. */
    public Elections(Function<String, Optional<Leadership>> terms) {
        this.terms = terms;
    }

    /**
     * Returns whether this instance currently leads the election. False before the application has started, once it
     * starts to shut down, and as soon as the term may have been lost.
     *
     * @throws IllegalArgumentException if the election is not listed in {@code latchkey.elections}
     */
    public boolean hasLeadership(String election) {
        return leadership(election).isPresent();
    }

    /**
     * Returns the current term, which carries the fencing token, or empty if this instance does not lead.
     *
     * @throws IllegalArgumentException if the election is not listed in {@code latchkey.elections}
     */
    public Optional<Leadership> leadership(String election) {
        return terms.apply(election);
    }
}
