package io.latchkey.testing.architecture.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the generated reference pages match their sources. With {@code -Ddocs.update}, it rewrites them. */
class ReferencePagesTest {
    private static void check(String name, String generated) throws IOException {
        Path page = Repository.ROOT.resolve("docs/reference/" + name);
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(page, generated);
        }
        assertThat(page)
                .as("regenerate this page by running ReferencePagesTest with -Ddocs.update; see CONTRIBUTING.md")
                .usingCharset("UTF-8")
                .hasContent(generated);
    }

    @Test
    void cli_reference_is_current() throws Exception {
        check("cli.md", CliReference.generate());
    }

    @Test
    void settings_reference_is_current() throws IOException {
        check("settings.md", SettingsReference.generate());
    }

    @Test
    void http_reference_is_current() throws IOException {
        check("http-endpoints.md", HttpReference.generate());
    }

    @Test
    void metrics_reference_is_current() throws IOException {
        check("metrics.md", MetricsReference.generate());
    }
}
