package io.latchkey.testing.architecture;

import static io.latchkey.client.testing.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Tools;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code bin/release} with a stub instead of Maven, for speed. {@code bin/release-rehearsal} uses Maven. */
@Tag("long")
class ReleaseTest {

    private static final List<String> COMMITTED = List.of(
            "bin/release",
            "pom.xml",
            "LICENSE",
            "CHANGELOG.md",
            "docs/use/spring.md",
            "distribution/monitoring/alerts.yaml",
            "distribution/helm/latchkey/Chart.yaml",
            "distribution/helm/latchkey/values.yaml",
            "distribution/helm/latchkey/files/alerts.yaml",
            "distribution/helm/latchkey/templates/_helpers.tpl",
            "distribution/helm/latchkey/templates/monitoring.yaml",
            "admin-ui/vendor/admin-ui.cdx.json",
            "integrations/python",
            "integrations/node");

    private static final String MAVEN = """
            #!/bin/sh
            for word; do
              case $word in -DaltDeploymentRepository=*) to=${word#*file://}/io/latchkey/lock-client/1.0.0 ;; esac
            done
            mkdir -p "$to" distribution/target distribution/image/target
            cp pom.xml "$to/lock-client-1.0.0.pom"
            cp docs/use/spring.md "$to/lock-client-1.0.0.jar"
            cd distribution/target
            cp ../monitoring/alerts.yaml latchkey-1.0.0.tar.gz
            touch latchkey_1.0.0_all.deb latchkey.cdx.json ../image/target/latchkey-1.0.0-image.tar
            """;

    @TempDir
    private Path dir;

    private String run(int exitCode, String... command) throws IOException, InterruptedException {
        Path output = dir.resolve("said");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(dir.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().merge("PATH", dir.toString(), (path, first) -> first + File.pathSeparator + path);
        int actualExitCode = builder.start().waitFor();
        String text = Files.readString(output);
        assertThat(actualExitCode).as(text).isEqualTo(exitCode);
        return text;
    }

    /** Builds a release in a clone, and returns its files. */
    private SortedMap<String, String> release(String clone) throws IOException, InterruptedException {
        Path out = dir.resolve("out").resolve(clone);
        String script = clone + "/bin/release";
        run(
                0,
                script,
                "1.0.0",
                "--out",
                out.toString(),
                "--url",
                "https://example.org/latchkey",
                "--npm-name",
                "@example/latchkey",
                "--image-base",
                "scratch");
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(out)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(out.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    @Test
    void release_is_reproducible_and_contains_its_version_and_project_url() throws Exception {
        Stream.of("git", "helm", "npm", "python3").forEach(Tools::require);
        assertThat(Files.writeString(dir.resolve("mvn"), MAVEN).toFile().setExecutable(true))
                .isTrue();
        for (String path : COMMITTED) {
            Path copy = dir.resolve("one").resolve(path);
            Files.createDirectories(copy.getParent());
            run(0, "cp", "-Rp", ROOT.resolve(path).toString(), copy.toString());
        }
        run(0, "git", "init", "-q", "one");
        run(0, "git", "-C", "one", "add", ".");
        run(0, "git", "-C", "one", "-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "-qm", "x");
        run(0, "git", "clone", "-q", "one", "elsewhere/other");

        SortedMap<String, String> files = release("one");
        assertThat(release("elsewhere/other")).isEqualTo(files);
        String maven = "maven/io/latchkey/lock-client/1.0.0/lock-client-1.0.0";
        assertThat(files)
                .containsKeys(
                        maven + "-javadoc.jar",
                        "latchkey_client-1.0.0-py3-none-any.whl",
                        "latchkey_1.0.0_all.deb",
                        "latchkey-1.0.0-image.tar");
        assertThat(files.get(maven + ".pom"))
                .contains("<version>1.0.0</version>", "<url>https://example.org/latchkey</url>")
                .doesNotContain("SNAPSHOT", "latchkey.invalid");
        assertThat(files.get(maven + ".jar"))
                .contains("<version>1.0.0</version>")
                .doesNotContain("-SNAPSHOT");
        assertThat(files.get("latchkey-1.0.0.tar.gz"))
                .contains("runbook_url: https://example.org/latchkey/blob/v1.0.0/docs/run/runbook.md#latchkeydown")
                .doesNotContain("latchkey.invalid");
        String chart = "out/one/latchkey-chart-1.0.0.tgz";
        assertThat(run(0, "helm", "template", chart, "--kube-version=1.31.0", "--set=alerts.enabled=true"))
                .contains(
                        "latchkey-1.0.0",
                        "version\":\"1.0.0",
                        "https://example.org/latchkey/blob/v1.0.0/docs/run/runbook.md")
                .doesNotContain("latchkey.invalid");
        assertThat(run(0, "tar", "-xOzf", "out/one/latchkey-1.0.0.tgz", "package/package.json"))
                .contains("\"name\": \"@example/latchkey\"")
                .doesNotContain("private");
        assertThat(ROOT.resolve("integrations/node/package.json")).content().contains("\"private\": true");
        assertThat(files.get("release-notes.md"))
                .startsWith("# Latchkey 1.0.0\n")
                .contains("](https://example.org/latchkey/blob/v1.0.0/docs/run/upgrade.md)");
        assertThat(files.get("SHA256SUMS").lines()).hasSizeGreaterThan(5);
        assertThat(run(1, "one/bin/release", "1.0.0", "--out", "new", "--key", "nobody@example.org"))
                .contains("gpg has no secret key");
    }
}
