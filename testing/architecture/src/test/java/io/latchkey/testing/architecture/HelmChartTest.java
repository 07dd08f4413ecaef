package io.latchkey.testing.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import io.latchkey.server.ProcessContext;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lints and renders the Helm chart. {@code bin/test --kubernetes} installs it. */
@Tag("e2e")
class HelmChartTest {
    private static final Path CHART = Repository.DISTRIBUTION.resolve("helm/latchkey");
    private static final Path KUSTOMIZE = Repository.DISTRIBUTION.resolve("kubernetes");
    private static final String KUBERNETES_VERSION = "--kube-version=1.31.0";
    private static final String SECRETS = "--set=auth.existingSecret=auth,tls.existingSecret=tls";
    private static final String ALL_OPTIONS = "ingress.enabled=true,ingress.host=latchkey.example,alerts.enabled=true,"
            + "networkPolicy.enabled=true,podMonitor.enabled=true,podMonitor.tokenSecret=metrics,antiAffinity=required,"
            + "backup.enabled=true,restore.enabled=true,tls.existingSecret=,"
            + "tls.certManager.issuerRef.name=ca,plaintextClients=true,settings.http.adapters={nacos}";

    @TempDir
    private Path dir;

    private String run(int exitCode, String... command) throws Exception {
        Tools.require(command[0]);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("KUBECONFIG", dir.resolve("none").toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }

    private String template(int exitCode, String release, String values) throws Exception {
        return run(
                exitCode,
                "helm",
                "template",
                release,
                CHART.toString(),
                KUBERNETES_VERSION,
                SECRETS,
                "--set=" + values);
    }

    private Manifests render(String values) throws Exception {
        return Manifests.parse(template(0, "latchkey", values));
    }

    private static Object at(JsonObject object, String pointer) {
        Object value = JsonPointer.from(pointer).queryJson(object);
        assertThat(value).as(pointer).isNotNull();
        return value;
    }

    private ResolvedSettings settings(Manifests chart) throws Exception {
        String text =
                (String) at(chart.one("StatefulSet"), "/spec/template/metadata/annotations/latchkey.io~1settings");
        String peers = (String) at(chart.one("ConfigMap"), "/data/servers");
        return SettingsLoader.load(
                Files.writeString(dir.resolve("latchkey.yaml"), text),
                Map.of("LATCHKEY_ID", "1", "LATCHKEY_PEERS_SERVERS", peers),
                Map.of());
    }

    @Test
    void the_chart_passes_lint_with_and_without_its_options() throws Exception {
        for (String values : List.of("replicas=3", ALL_OPTIONS)) {
            assertThat(run(
                            0,
                            "helm",
                            "lint",
                            "--strict",
                            CHART.toString(),
                            KUBERNETES_VERSION,
                            SECRETS,
                            "--set=" + values))
                    .contains("0 chart(s) failed");
        }
    }

    @Test
    void the_default_is_three_servers_that_require_tls_and_authentication() throws Exception {
        Manifests chart = render("");
        ResolvedSettings settings = settings(chart);
        assertThat(chart.objects().stream().map(object -> object.getString("kind")))
                .doesNotContain("Ingress", "NetworkPolicy", "PodMonitor", "PrometheusRule", "Certificate");
        assertThat(at(chart.one("StatefulSet"), "/spec/replicas")).isEqualTo(3);
        assertThat(at(chart.one("StatefulSet"), "/spec/updateStrategy/type")).isEqualTo("OnDelete");
        assertThat(Manifests.names(chart.container().getJsonArray("ports"))).doesNotContain("client");
        assertThat(settings.get(Settings.CLIENT_SIGN_IN_REQUIRED)).isTrue();
        assertThat(settings.find(Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE)).isNotNull();
    }

    @Test
    void the_chart_agrees_with_the_kustomize_manifests() throws Exception {
        String files = dir.toRealPath().relativize(KUSTOMIZE.toRealPath()).toString();
        Files.writeString(
                dir.resolve("kustomization.yaml"),
                "resources: [%1$s/three]\ncomponents: [%1$s/tls, %1$s/auth, %1$s/http]".formatted(files));
        Manifests manifests = Manifests.parse(run(0, "kubectl", "kustomize", dir.toString()));
        Manifests chart = render("plaintextClients=false");

        String pod = "/spec/template/spec/";
        for (String pointer : List.of(
                "/metadata/name",
                "/spec/serviceName",
                "/spec/replicas",
                "/spec/ordinals",
                "/spec/podManagementPolicy",
                "/spec/volumeClaimTemplates/0/metadata/name",
                "/spec/volumeClaimTemplates/0/spec",
                pod + "enableServiceLinks",
                pod + "securityContext",
                pod + "containers/0/securityContext",
                pod + "containers/0/livenessProbe/httpGet",
                pod + "containers/0/readinessProbe",
                pod + "containers/0/resources/limits")) {
            assertThat(at(chart.one("StatefulSet"), pointer))
                    .as(pointer)
                    .isEqualTo(at(manifests.one("StatefulSet"), pointer));
        }
        assertThat(chart.container().getJsonArray("ports"))
                .containsExactlyInAnyOrderElementsOf(manifests.container().getJsonArray("ports"));
        assertThat(servicePorts(chart)).containsExactlyInAnyOrderElementsOf(servicePorts(manifests));
        assertThat(at(chart.one("PodDisruptionBudget"), "/spec/maxUnavailable"))
                .isEqualTo(at(manifests.one("PodDisruptionBudget"), "/spec/maxUnavailable"));

        ResolvedSettings expected =
                SettingsLoader.load(KUSTOMIZE.resolve("base/latchkey.yaml"), manifests.environment(1), Map.of());
        ResolvedSettings actual = settings(chart);
        List<Setting<?>> different = new ArrayList<>(Settings.ALL);
        different.removeIf(
                setting -> String.valueOf(actual.find(setting)).equals(String.valueOf(expected.find(setting))));
        assertThat(different.stream().map(Setting::name))
                .containsExactlyInAnyOrder(
                        "bootstrap.adminPasswordFile",
                        "peers.secretFile",
                        "http.adminKeyFile",
                        "client.signInRequired");
    }

    private static List<String> servicePorts(Manifests manifests) {
        List<String> ports = new ArrayList<>();
        for (JsonObject service : manifests.all("Service")) {
            for (JsonObject port :
                    Manifests.objects(service.getJsonObject("spec").getJsonArray("ports"))) {
                ports.add(at(service, "/metadata/name") + ":" + at(port, "/port") + " to " + at(port, "/targetPort"));
            }
        }
        return ports;
    }

    @Test
    void the_chart_has_the_bundled_alerts() throws Exception {
        String alerts = Files.readString(Repository.DISTRIBUTION.resolve("monitoring/alerts.yaml"));
        assertThat(at(render("alerts.enabled=true").one("PrometheusRule"), "/spec"))
                .as("copy distribution/monitoring/alerts.yaml to distribution/helm/latchkey/files")
                .isEqualTo(Manifests.parse(alerts).objects().get(0));
        assertThat(template(0, "latchkey", ALL_OPTIONS)).contains("absent(latchkey_serving{job=\"default/latchkey\"})");
    }

    @Test
    void the_requested_certificate_covers_the_service_and_the_peers() throws Exception {
        JsonObject requested = render(ALL_OPTIONS).one("Certificate").getJsonObject("spec");
        assertThat(requested.getJsonArray("dnsNames"))
                .contains("latchkey.default", "*.latchkey-servers", "*.latchkey-servers.default.svc");
    }

    /** Only a cluster can provide the stored certificate, so a copy of the chart passes one to the notes' helper. */
    @ParameterizedTest
    @CsvSource({
        "*.latchkey-servers, latchkey.default",
        "*.latchkey-servers.default.svc.cluster.local, latchkey.default",
        "*.latchkey-servers.default.svc, latchkey-1.latchkey-servers.default.svc latchkey-2.latchkey-servers.default.svc"
                + " latchkey-3.latchkey-servers.default.svc latchkey.default"
    })
    void the_notes_list_all_servers_if_the_certificate_covers_them(String covered, String hosts) throws Exception {
        Path copy = dir.resolve("latchkey");
        run(0, "cp", "-r", CHART.toString(), copy.toString());
        Files.writeString(copy.resolve("templates/hosts.yaml"), """
                {{- $pem := (genSelfSignedCertWithKey "latchkey" nil (list "%s") 1 (genPrivateKey "ecdsa")).Cert }}
                clientHosts: {{ include "latchkey.clientHosts" (list . $pem) | fromJsonArray | join " " }}
                """.formatted(covered));
        assertThat(run(0, "helm", "template", "latchkey", copy.toString(), KUBERNETES_VERSION, SECRETS)
                        .lines())
                .contains("clientHosts: " + hosts);
    }

    @Test
    void a_rendering_is_reproducible_and_needs_no_helm_features() throws Exception {
        String rendering = template(0, "latchkey", ALL_OPTIONS);
        assertThat(rendering).isEqualTo(template(0, "latchkey", ALL_OPTIONS)).doesNotContain("helm.sh/hook");
        Files.writeString(dir.resolve("all.yaml"), rendering);
        Files.writeString(dir.resolve("kustomization.yaml"), "resources: [all.yaml]");
        assertThat(Manifests.parse(run(0, "kubectl", "kustomize", dir.toString()))
                        .objects())
                .isNotEmpty()
                .allSatisfy(object -> {
                    assertThat(object.getString("kind")).isNotIn("Job", "Secret");
                    assertThat(at(object, "/metadata/namespace")).isEqualTo("default");
                });
    }

    @Test
    void a_parent_chart_can_enable_and_disable_the_chart() throws Exception {
        Path parent = dir.resolve("shop");
        run(0, "helm", "package", CHART.toString(), "--destination=" + parent.resolve("charts"));
        Files.writeString(parent.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        String enabled = "--set=latchkey.enabled=true,latchkey.auth.existingSecret=a,latchkey.tls.existingSecret=b";
        assertThat(run(0, "helm", "template", "shop", parent.toString(), KUBERNETES_VERSION, enabled))
                .contains("name: shop-latchkey-reconciler");
        assertThat(run(
                        0,
                        "helm",
                        "template",
                        "shop",
                        parent.toString(),
                        KUBERNETES_VERSION,
                        "--set=latchkey.enabled=false"))
                .isBlank();
    }

    @Test
    void custom_metadata_variables_and_the_service_type_reach_their_resources() throws Exception {
        Manifests chart = render("backup.enabled=true,podLabels.team=a,jobLabels.team=b,jobAnnotations.mesh=none,"
                + "extraEnv[0].name=TZ,extraEnv[0].value=UTC,service.type=NodePort");
        assertThat(chart.podLabels().getString("team")).isEqualTo("a");
        assertThat(chart.environment(1)).containsEntry("TZ", "UTC");
        assertThat(at(chart.one("Service"), "/spec/type")).isEqualTo("NodePort");
        assertThat(otherWorkloads(chart)).hasSize(3).allSatisfy(workload -> {
            for (String metadata : List.of("/metadata", "/spec/template/metadata")) {
                assertThat(at(workload, metadata + "/labels/team")).isEqualTo("b");
                assertThat(at(workload, metadata + "/annotations/mesh")).isEqualTo("none");
            }
        });
    }

    private static List<JsonObject> otherWorkloads(Manifests chart) {
        List<JsonObject> workloads = new ArrayList<>(chart.all("Deployment"));
        workloads.add(chart.one("CronJob").getJsonObject("spec").getJsonObject("jobTemplate"));
        return workloads;
    }

    @Test
    void scaling_does_not_change_the_pod_template() throws Exception {
        assertThat(at(render("replicas=5").one("StatefulSet"), "/spec/template"))
                .isEqualTo(at(render("replicas=1").one("StatefulSet"), "/spec/template"));
    }

    @Test
    void settings_override_the_defaults_and_open_the_nacos_port() throws Exception {
        Manifests chart = render(ALL_OPTIONS + ",settings.client.signInRequired=false");
        assertThat(settings(chart).get(Settings.CLIENT_SIGN_IN_REQUIRED)).isFalse();
        assertThat(chart.port("nacos")).isEqualTo(9080);
        assertThat(servicePorts(chart)).contains("latchkey:9080 to nacos");
    }

    @Test
    void the_other_workloads_run_valid_commands_as_restricted_pods_that_are_not_selected_as_servers() throws Exception {
        Manifests chart = Manifests.parse(template(0, "orders", "backup.enabled=true"));
        ProcessContext context =
                new ProcessContext(Map.of(), "", dir, InputStream.nullInputStream(), List::of, end -> {});
        assertThat(otherWorkloads(chart)).allSatisfy(workload -> {
            Manifests template = new Manifests(List.of(workload.copy().put("kind", "StatefulSet")));
            if (!template.container().containsKey("command")) {
                String[] args =
                        template.container().getJsonArray("args").stream().toArray(String[]::new);
                assertThat(LatchkeyCommand.commandLine(context, args)
                                .parseArgs(args)
                                .subcommand()
                                .matchedOptionValue("--api", List.<String>of()))
                        .contains("https://orders-latchkey:8080");
            }
            for (String pointer : List.of("/securityContext", "/containers/0/securityContext")) {
                assertThat(at(template.pod(), pointer)).isEqualTo(at(chart.pod(), pointer));
            }
            assertThat(template.podLabels()
                            .getMap()
                            .entrySet()
                            .containsAll(chart.podLabels().getMap().entrySet()))
                    .isFalse();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            latchkey | replicas=2                                              | replicas
            latchkey | replica=3                                               | replica
            latchkey | settings.client.port=2181                               | settings.client.port must not be set
            latchkey | ingress.enabled=true                                    | ingress.host must be set
            latchkey | podMonitor.enabled=true                                 | podMonitor.tokenSecret must be set
            latchkey | tls.existingSecret=,tls.certManager.issuerRef.kind=A    | issuerRef.name must be set
            latchkey | tls.existingSecret=a,tls.certManager.issuerRef.name=b   | must not both be set
            latchkey | auth.existingSecret=                                    | existingSecret must be set
            latchkey | tls.existingSecret=                                     | existingSecret must be set
            latchkey | backup.keep=0                                           | keep
            a.b      | replicas=3                                              | choose another release name
            """)
    void invalid_values_are_rejected(String release, String values, String message) throws Exception {
        assertThat(template(1, release, values)).contains(message);
    }

    @Test
    void extra_variables_cannot_replace_what_the_chart_manages() throws Exception {
        for (String name : List.of("LATCHKEY_DATA_DIR", "LATCHKEY_JAVA_OPTS", "LATCHKEY_CLIENT_TLS_PORT")) {
            assertThat(template(1, "latchkey", "extraEnv[0].name=" + name)).contains("must not set " + name);
        }
    }
}
