package io.latchkey.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CredentialOptions;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.HttpClients;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.SecretFile;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads a StatefulSet and evicts its pods through the Kubernetes API, with the service account of the calling pod. A
 * failure that may be transient has the exit code {@link ExitCode#UNAVAILABLE}.
 */
final class StatefulSetClient {
    private static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient http;
    private final String api;
    private final String namespace;
    private final String name;

    StatefulSetClient(Map<String, String> environment, String name) {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new CliException("KUBERNETES_SERVICE_HOST is not set; this command must run in a Kubernetes pod");
        }
        this.api = "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        this.namespace = SecretFile.read(SERVICE_ACCOUNT.resolve("namespace"), "the namespace");
        this.http = HttpClients.withTls(TIMEOUT, CredentialOptions.trusting(SERVICE_ACCOUNT.resolve("ca.crt")));
        this.name = name;
    }

    String podName(int ordinal) {
        return name + "-" + ordinal;
    }

    StatefulSet read() throws InterruptedException {
        JsonNode set = send(request("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name));
        if (set.isMissingNode()) {
            throw new CliException(
                    ExitCode.NOT_FOUND, "StatefulSet '" + name + "' not found in namespace '" + namespace + "'");
        }
        boolean processed = set.at("/status/observedGeneration").asLong()
                >= set.at("/metadata/generation").asLong();
        return new StatefulSet(
                set.at("/spec/replicas").asInt(),
                set.at("/metadata/annotations").path("latchkey.io/revision").asText(),
                processed ? set.at("/status/updateRevision").asText() : "");
    }

    /** Returns the pods with the ordinals 1 to {@code replicas}, except those that are missing or terminating. */
    List<Pod> pods(StatefulSet set, int replicas) throws InterruptedException {
        if (set.templateRevision().isEmpty()) {
            throw new CliException(ExitCode.UNAVAILABLE, "Kubernetes has not processed the StatefulSet yet");
        }
        List<Pod> pods = new ArrayList<>();
        for (int ordinal = 1; ordinal <= replicas; ordinal++) {
            JsonNode pod = send(request(podPath(ordinal)));
            JsonNode metadata = pod.path("metadata");
            if (!pod.isMissingNode() && !metadata.has("deletionTimestamp")) {
                boolean ready = pod.at("/status/conditions")
                        .valueStream()
                        .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                                && condition.path("status").asText().equals("True"));
                boolean outdated = !metadata.at("/labels/controller-revision-hash")
                        .asText()
                        .equals(set.templateRevision());
                pods.add(new Pod(ordinal, metadata.path("uid").asText(), ready, outdated));
            }
        }
        return pods;
    }

    /** Unlike a deletion, an eviction respects the disruption budget, and thus a concurrent node drain. */
    void evict(Pod pod) throws InterruptedException {
        ObjectNode eviction = ApiClient.object().put("apiVersion", "policy/v1").put("kind", "Eviction");
        eviction.putObject("metadata").put("name", podName(pod.serverId()));
        eviction.putObject("deleteOptions").putObject("preconditions").put("uid", pod.uid());
        send(request(podPath(pod.serverId()) + "/eviction")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(eviction.toString())));
    }

    private String podPath(int ordinal) {
        return "/api/v1/namespaces/" + namespace + "/pods/" + podName(ordinal);
    }

    /** Reads the token each time, because the kubelet rotates it. */
    private HttpRequest.Builder request(String path) {
        String token = SecretFile.read(SERVICE_ACCOUNT.resolve("token"), "the service account token");
        return HttpRequest.newBuilder(URI.create(api + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token);
    }

    /** Returns a missing node if the object does not exist. */
    private JsonNode send(HttpRequest.Builder request) throws InterruptedException {
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            int status = response.statusCode();
            if (status == 404) {
                return MissingNode.getInstance();
            }
            JsonNode body = Json.parse(response.body());
            if (status / 100 == 2) {
                return body;
            }
            // 409: the pod was replaced concurrently. 429: the disruption budget is exhausted.
            throw new CliException(
                    status == 409 || status == 429 || status >= 500 ? ExitCode.UNAVAILABLE : ExitCode.FAILED,
                    "Kubernetes responded with status " + status + ": "
                            + body.path("message").asText());
        } catch (IOException e) {
            throw new CliException(ExitCode.UNAVAILABLE, "the request to Kubernetes at " + api + " failed: " + e);
        }
    }
}
