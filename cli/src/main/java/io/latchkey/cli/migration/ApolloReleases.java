package io.latchkey.cli.migration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.HttpClients;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.TextExchange;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the released values from Apollo's config service, because an export also contains unreleased edits. */
public final class ApolloReleases {
    private static final Duration WAIT = Duration.ofSeconds(15);
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final HttpClient http = HttpClients.withTls(WAIT, null);
    private final String service;

    /** Whether the service has returned any release. */
    private boolean foundRelease;

    public ApolloReleases(URI service) {
        this.service = service.toString().replaceAll("/+$", "");
    }

    /**
     * Replaces the items of each namespace with its released items.
     *
     * @throws CliException if the service has no release of any namespace. A wrong URL also returns 404 for everything
     */
    public List<ApolloNamespace> released(List<ApolloNamespace> exported, Consumer<String> output)
            throws InterruptedException {
        List<String> notes = new ArrayList<>();
        List<ApolloNamespace> released = new ArrayList<>();
        for (ApolloNamespace namespace : exported) {
            released.add(released(namespace, notes::add));
        }
        if (!exported.isEmpty() && !foundRelease) {
            throw failure(
                    URI.create(service),
                    "HTTP 404 for every namespace, so either the URL is wrong or none of them has been released");
        }
        notes.forEach(output);
        return released;
    }

    /** @param output receives a message for each namespace that differs from the export */
    public ApolloNamespace released(ApolloNamespace exported, Consumer<String> output) throws InterruptedException {
        if (exported.application().isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the file does not name its application, so its releases cannot be queried; --released requires the"
                            + " zip archive exported by Apollo's portal");
        }
        Map<String, String> released =
                isInherited(exported) ? new TreeMap<>() : fetch(exported.application(), exported);
        if (!exported.owner().isEmpty() && !exported.isShared()) {
            // The service returns the shared values overlaid with the application's own.
            fetch(exported.owner(), exported).forEach((name, value) -> {
                if (!value.equals(exported.items().values().get(name))) {
                    released.remove(name, value);
                }
            });
        }
        long different = Stream.concat(exported.items().values().keySet().stream(), released.keySet().stream())
                .distinct()
                .filter(name -> !released.getOrDefault(name, "\0")
                        .equals(exported.items().values().getOrDefault(name, "\0")))
                .count();
        if (different > 0) {
            output.accept(exported.path() + ": skipped " + different + " unreleased"
                    + (different == 1 ? " edit" : " edits") + "; importing the released items");
        }
        return exported.with(released);
    }

    /** The service returns the default cluster's release for a cluster that has none. A copy would miss later changes. */
    private boolean isInherited(ApolloNamespace of) throws InterruptedException {
        if (of.isInDefaultCluster()) {
            return false;
        }
        Map<String, Object> release = get("/configs/", of.application(), of, new TypeReference<>() {});
        return ApolloNamespace.DEFAULT_CLUSTER.equals(release.get("cluster"));
    }

    private Map<String, String> fetch(String application, ApolloNamespace of) throws InterruptedException {
        return get("/configfiles/json/", application, of, new TypeReference<>() {});
    }

    private <T> Map<String, T> get(
            String endpoint, String application, ApolloNamespace of, TypeReference<Map<String, T>> type)
            throws InterruptedException {
        String cluster = of.cluster().isEmpty() ? "default" : of.cluster();
        URI uri = URI.create(service + endpoint + KeyName.encode(application) + "/" + KeyName.encode(cluster) + "/"
                + KeyName.encode(of.name()));
        try {
            HttpResponse<String> response = TextExchange.send(http, HttpRequest.newBuilder(uri), WAIT);
            if (response.statusCode() == NOT_FOUND) {
                return new TreeMap<>(); // The namespace was never released.
            } else if (response.statusCode() != OK) {
                throw failure(
                        uri,
                        "HTTP " + response.statusCode()
                                + (response.statusCode() == 401
                                        ? "; disable the access key of " + application
                                                + " in Apollo's portal during the import"
                                        : ""));
            }
            foundRelease = true;
            return new LinkedHashMap<>(Json.mapper().readValue(response.body(), type));
        } catch (JsonProcessingException e) { // Its message can quote a value.
            throw failure(uri, "the response must be a JSON object of strings");
        } catch (IOException e) {
            throw failure(uri, String.valueOf(e.getMessage() == null ? e : e.getMessage()));
        }
    }

    private static CliException failure(URI uri, String reason) {
        return new CliException(
                ExitCode.UNAVAILABLE,
                "cannot read " + uri + ": " + reason
                        + "; nothing was changed. --released must be the URL of Apollo's config service, as in apollo.meta");
    }
}
