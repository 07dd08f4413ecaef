package io.latchkey.cli.support;

import java.net.URI;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of an {@link ApiClient}, in order of precedence.
 *
 * @param byServer returns the password or stored login for a server, or null
 * @param variable the token in {@code LATCHKEY_TOKEN}, which also yields to the admin key of a local server
 */
record CredentialSources(
        @Nullable TokenFile file,
        Function<URI, @Nullable ClientCredentials> byServer,
        @Nullable ClientCredentials variable) {
    static CredentialSources only(@Nullable ClientCredentials credentials) {
        return new CredentialSources(null, node -> credentials, null);
    }

    /** Returns the credentials to send to a server, or null to send none. */
    @Nullable
    ClientCredentials select(URI node, boolean withVariable) {
        ClientCredentials given = file == null ? byServer.apply(node) : file.credentials();
        return given == null && withVariable ? variable : given;
    }
}
