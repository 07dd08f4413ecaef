package io.latchkey.testing.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Kubernetes manifests are consistent with each other and with the server's settings. */
class KubernetesTest {
    private static final Path FILES = Repository.DISTRIBUTION.resolve("kubernetes");
    /** The variables of the CLI and the launcher. */
    private static final Set<String> OTHER_VARIABLES = Set.of("LATCHKEY_API", "LATCHKEY_CA", "LATCHKEY_JAVA_OPTS");

    @TempDir
    Path dir;

    private static Manifests base() throws Exception {
        StringBuilder text = new StringBuilder();
        for (String file : List.of("services.yaml", "statefulset.yaml", "disruption-budget.yaml")) {
            text.append("---\n").append(Files.readString(FILES.resolve("base").resolve(file)));
        }
        return Manifests.parse(text.toString());
    }

    /** Returns the manifests that {@code kubectl} renders for a user's own kustomization. */
    private static Manifests kustomized(String servers, String components) throws Exception {
        Tools.require("kubectl");
        Path overlay = Files.createDirectories(Path.of("target", "kubernetes-" + servers + components.length()));
        String files = overlay.toAbsolutePath().relativize(FILES) + "/"; // Kustomize rejects absolute paths.
        String list = components.isEmpty()
                ? "[]"
                : Arrays.stream(components.split(" ")).collect(Collectors.joining(", " + files, "[" + files, "]"));
        Files.writeString(
                overlay.resolve("kustomization.yaml"),
                "resources: [" + files + servers + "]\ncomponents: " + list + "\n");
        Process kubectl = new ProcessBuilder("kubectl", "kustomize", overlay.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(kubectl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kubectl.waitFor()).as(output).isZero();
        return Manifests.parse(output);
    }

    /** Asserts that every name that one object refers to is defined by another. */
    private static void assertReferencesResolve(Manifests manifests) {
        JsonObject set = manifests.one("StatefulSet");
        JsonObject pod = manifests.pod();
        JsonObject container = manifests.container();
        Set<String> ports = Manifests.names(container.getJsonArray("ports"));
        for (JsonObject service : manifests.all("Service")) {
            assertThat(service.getJsonObject("spec").getJsonObject("selector")).isEqualTo(manifests.podLabels());
            for (JsonObject port :
                    Manifests.objects(service.getJsonObject("spec").getJsonArray("ports"))) {
                assertThat(ports).contains(port.getString("targetPort"));
            }
        }
        assertThat(manifests.all("Service"))
                .anyMatch(service -> service.getJsonObject("metadata")
                                .getString("name")
                                .equals(set.getJsonObject("spec").getString("serviceName"))
                        && "None".equals(service.getJsonObject("spec").getString("clusterIP")));
        assertThat(manifests
                        .one("PodDisruptionBudget")
                        .getJsonObject("spec")
                        .getJsonObject("selector")
                        .getJsonObject("matchLabels"))
                .isEqualTo(manifests.podLabels());
        Set<String> volumes = new HashSet<>(Manifests.names(pod.getJsonArray("volumes")));
        Manifests.objects(set.getJsonObject("spec").getJsonArray("volumeClaimTemplates"))
                .forEach(claim -> volumes.add(claim.getJsonObject("metadata").getString("name")));
        assertThat(Manifests.names(container.getJsonArray("volumeMounts"))).isEqualTo(volumes);
    }

    /** Returns the configuration that a pod's server derives from its environment and the shared file. */
    private ServerConfig configOf(Manifests manifests, int ordinal) throws Exception {
        Map<String, String> environment = manifests.environment(ordinal);
        Set<String> known = Settings.ALL.stream().map(Setting::variable).collect(Collectors.toSet());
        assertThat(environment.keySet().stream()
                        .filter(name -> name.startsWith("LATCHKEY_") && !OTHER_VARIABLES.contains(name)))
                .isSubsetOf(known);
        Path secret = Files.writeString(dir.resolve("secret"), "as long as it has to be");
        environment.put(Settings.PEERS_SECRET_FILE.variable(), secret.toString());
        // the files of the TLS Secret do not exist here
        environment.replaceAll((name, value) -> value.startsWith("/etc/latchkey/tls/") ? secret.toString() : value);
        return ServerConfig.of(SettingsLoader.load(FILES.resolve("base/latchkey.yaml"), environment, Map.of()));
    }

    private void assertServerConfigsValid(Manifests manifests, int count) throws Exception {
        assertThat(manifests.one("StatefulSet").getJsonObject("spec").getInteger("replicas"))
                .isEqualTo(count);
        // includes a server that is added later
        for (int ordinal = 1; ordinal <= count + 1; ordinal++) {
            ServerConfig config = configOf(manifests, ordinal);
            assertThat(config.id()).isEqualTo(ordinal);
            assertThat(config.servers()).hasSize(Math.max(count, ordinal)).containsKey(ordinal);
            Set<String> ports = Manifests.names(manifests.container().getJsonArray("ports"));
            if (ports.contains("client-tls")) {
                assertThat(ports).doesNotContain("client");
                assertThat(config.clients().port()).as("the plaintext port").isNull();
            } else {
                assertThat(config.clients().port()).isEqualTo(manifests.port("client"));
            }
            assertThat(config.settings().find(Settings.HTTP_HEALTH_PORT)).isEqualTo(manifests.port("health"));
            assertThat(config.dataDir())
                    .startsWithRaw(
                            Path.of(Manifests.objects(manifests.container().getJsonArray("volumeMounts")).stream()
                                    .filter(mount -> mount.getString("name").equals("data"))
                                    .findFirst()
                                    .orElseThrow()
                                    .getString("mountPath")));
        }
        for (String probe : List.of("livenessProbe", "readinessProbe")) {
            JsonObject get = manifests.container().getJsonObject(probe).getJsonObject("httpGet");
            assertThat(get.getString("port")).isEqualTo("health");
            assertThat(get.getString("path")).isIn("/livez", "/readyz");
        }
    }

    @Test
    void base_manifests_are_consistent_and_configure_valid_servers() throws Exception {
        assertReferencesResolve(base());
        assertServerConfigsValid(base(), 1);
    }

    @ParameterizedTest
    @CsvSource({"one, '', 1", "three, '', 3", "three, tls http, 3"})
    @Tag("e2e")
    void kustomized_manifests_are_consistent_and_configure_valid_servers(String servers, String components, int count)
            throws Exception {
        Manifests manifests = kustomized(servers, components);
        assertReferencesResolve(manifests);
        assertServerConfigsValid(manifests, count);
    }
}
