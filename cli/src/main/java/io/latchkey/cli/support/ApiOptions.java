package io.latchkey.cli.support;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that locate the HTTP API and authenticate the caller. */
public final class ApiOptions {
    static final String DEFAULT_API = "http://localhost:8080";

    @Option(
            names = "--api",
            paramLabel = "URL[,URL...]",
            split = ",",
            hideParamSyntax = true,
            defaultValue = DEFAULT_API,
            description = "HTTP API URLs of the servers, tried in order. Default: $$LATCHKEY_API, then the servers in"
                    + " $$LATCHKEY_SERVER, then " + DEFAULT_API + ".")
    private List<String> urls = List.of(DEFAULT_API);

    @Mixin
    private final CredentialOptions signIn;

    private Consumer<HttpHeaders> onResponse = headers -> {};

    public ApiOptions() {
        this(new CredentialOptions.DefaultOptions());
    }

    public ApiOptions(CredentialOptions signIn) {
        this.signIn = signIn;
    }

    /** Reports each rollout that a request ends. Applies to all clients that are created later. */
    public void reportEndedRollouts(Consumer<String> notes) {
        onResponse = new EndedRolloutNotes(notes);
    }

    /** Returns a client that tries the servers in order. */
    public ApiClient client() {
        return client(nodes());
    }

    /** Returns a client for a subset of the servers. */
    public ApiClient client(List<URI> nodes) {
        if (signIn.needsLogin()) {
            return client(nodes, new CredentialSources(null, this::login, signIn.variableToken()));
        }
        return client(nodes, new CredentialSources(signIn.tokenFile(), node -> signIn.credentials(), null));
    }

    private @Nullable ClientCredentials login(URI node) {
        TokenStore.Login stored = signIn.logins().of(node);
        return stored == null ? null : ClientCredentials.token(stored.token());
    }

    /** Returns a client that uses these credentials regardless of the options. */
    public ApiClient client(ClientCredentials proof) {
        return client(nodes(), CredentialSources.only(proof));
    }

    /**
     * Returns a client for another cluster, which never receives this cluster's credentials.
     *
     * @param tokenFile null to use the stored login for that cluster
     */
    public ApiClient otherClusterClient(String others, @Nullable Path tokenFile) {
        TokenFile file = tokenFile == null ? null : new TokenFile(tokenFile, signIn::printNote);
        return client(nodes(List.of(others.split(",", -1))), new CredentialSources(file, this::login, null));
    }

    private ApiClient client(List<URI> nodes, CredentialSources proofs) {
        return new ApiClient(nodes, signIn.tls(authority(nodes)), proofs, onResponse);
    }

    /** Returns the CA from the option or else from the login, or null for the JVM truststore. */
    @Nullable
    public Path authority(List<URI> nodes) {
        Path named = signIn.authority();
        if (named != null || nodes.stream().noneMatch(node -> "https".equals(node.getScheme()))) {
            return named;
        }
        return nodes.stream()
                .map(signIn.logins()::of)
                .filter(login -> login != null && login.authority() != null)
                .map(TokenStore.Login::authority)
                .findFirst()
                .orElse(null);
    }

    public CredentialOptions signIn() {
        return signIn;
    }

    /** Returns all listed servers. */
    public List<URI> nodes() {
        if (urls.stream().anyMatch(url -> url.startsWith(PortDiscovery.CLIENT_PORT_PREFIX))) {
            urls = PortDiscovery.apis(urls, signIn.tls(signIn.authority()));
        }
        return nodes(urls);
    }

    static List<URI> nodes(List<String> urls) {
        return urls.stream().map(url -> parse(url.strip())).toList();
    }

    private static URI parse(String text) {
        if (text.matches("https?:/[^/].*")) {
            throw invalidUrl(text);
        }
        String[] parts = text.split("://", 2);
        String url = parts.length == 2 ? parts[0].toLowerCase(Locale.ROOT) + "://" + parts[1] : "http://" + text;
        try {
            URI uri = URI.create(
                    withoutPassword(url).replaceFirst("(/api/v1)?/?$", "")); // Accept URLs copied from curl examples.
            boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (web && uri.getHost() != null) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            throw invalidUrl(text);
        }
        throw invalidUrl(text);
    }

    /** Strips the user info from a URL, because it is not used for authentication and would appear in messages. */
    private static String withoutPassword(String url) {
        return url.replaceFirst("^((?:[A-Za-z]+:/*)?)[^/?#]*@", "$1");
    }

    private static CliException invalidUrl(String text) {
        return new CliException(
                ExitCode.USAGE,
                "invalid HTTP API URL '" + withoutPassword(text) + "'; expected a URL such as " + DEFAULT_API);
    }
}
