package io.latchkey.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.ApiCall.Kind;
import io.latchkey.server.api.access.CallerIdentity;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Selects the credentials of each request, and repeats a rejected request if there are others. Thread-safe. */
final class ApiAuthenticator {
    private final ApiTransport transport;
    private final CredentialSources credentials;
    /** Whether a server has required authentication without offering an admin key that this user can read. */
    private volatile boolean lacksAdminKey;

    ApiAuthenticator(ApiTransport transport, CredentialSources credentials) {
        this.transport = transport;
        this.credentials = credentials;
    }

    ApiAuthenticator over(ApiTransport other) {
        return new ApiAuthenticator(other, credentials);
    }

    /** Returns a copy that sends only these credentials, and receives responses as text. */
    ApiAuthenticator with(ClientCredentials other) {
        return new ApiAuthenticator(transport.withExchange(ApiTransport.AS_TEXT), CredentialSources.only(other));
    }

    ApiTransport transport() {
        return transport;
    }

    /** Starts a request that the caller sends itself. */
    HttpRequest.Builder request(URI node, String path) {
        return ApiTransport.request(node, path, credentials.select(node, true));
    }

    /** Returns the token from the token file that requests currently carry, or null if there is no such file. */
    @Nullable
    ClientCredentials fileToken() {
        TokenFile file = credentials.file();
        return file == null ? null : file.credentials();
    }

    /** Returns whether replacing the token file can resolve this failure. */
    boolean needsNewToken(CliException failure) {
        TokenFile file = credentials.file();
        return failure instanceof AuthenticationRequiredException && file != null && file.isReloadable();
    }

    /** Switches to the token in the token file if it is new and valid. */
    void refreshToken() throws InterruptedException {
        refreshToken(false);
    }

    /** Returns whether another token has replaced the one that a server rejected. */
    boolean replaceToken(@Nullable ClientCredentials rejected) throws InterruptedException {
        if (Objects.equals(rejected, fileToken())) {
            refreshToken(true);
        }
        return !Objects.equals(rejected, fileToken());
    }

    /** Waits for the token file to replace a rejected token, and returns whether it has. */
    boolean awaitNewToken(String reason, Duration atMost) throws InterruptedException {
        TokenFile file = credentials.file();
        return file != null && file.awaitReplacement(reason, atMost, this::caller);
    }

    private void refreshToken(boolean rejected) throws InterruptedException {
        TokenFile file = credentials.file();
        if (file != null) {
            file.refresh(rejected, this::caller);
        }
    }

    private CallerIdentity caller(String token) throws InterruptedException {
        try {
            ApiCall call = new ApiCall("GET", "/access/me", Map.of(), null, Kind.READ, Duration.ZERO);
            return Json.bind(with(ClientCredentials.token(token)).send(call), CallerIdentity.class);
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
                throw e;
            }
            // A proxy that does not forward this request cannot verify the token.
            return new CallerIdentity(false, false, false, null, "NOBODY", List.of());
        }
    }

    JsonNode send(ApiCall call) throws InterruptedException {
        try {
            return sendAuthenticated(transport.order(), call);
        } catch (AuthenticationRequiredException e) {
            String key = e.localAdminKey();
            if (key == null || call.kind() != Kind.READ) {
                throw e;
            }
            return send(List.of(e.node()), call.withHeader("Authorization", "Bearer " + key));
        }
    }

    /** Repeats a request that a server could not authenticate, if there is another token. */
    private JsonNode sendAuthenticated(List<URI> order, ApiCall call) throws InterruptedException {
        ClientCredentials sent = fileToken();
        boolean variableWithheld = credentials.variable() != null && mayUseAdminKey(call);
        try {
            return send(order, call);
        } catch (AccessDeniedException e) {
            URI node = e.unauthenticatedBy();
            if (node == null || call.headers().containsKey("Authorization")) {
                throw e;
            } else if (variableWithheld && credentials.select(node, false) == null && e.localAdminKey() == null) {
                lacksAdminKey = true;
            } else if (!replaceToken(sent)) {
                throw e;
            }
            return send(order, call);
        }
    }

    /** A server offers its admin key only to a request without credentials. */
    private boolean mayUseAdminKey(ApiCall call) {
        return (call.kind() == Kind.READ || call.kind() == Kind.ADMINISTRATIVE_WRITE) && !lacksAdminKey;
    }

    private JsonNode send(List<URI> order, ApiCall call) throws InterruptedException {
        return transport.send(order, call, node -> credentials.select(node, !mayUseAdminKey(call)));
    }
}
