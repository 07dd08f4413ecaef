package io.latchkey.testing.architecture.reference;

import static io.latchkey.client.testing.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The bundled alerts and the entries of the runbook correspond one to one. */
class RunbookTest {
    private static final String PAGE = "docs/run/runbook.md";

    /** A heading that is followed by text, not by the next heading. */
    private static final Pattern ENTRY = Pattern.compile("(?m)^### (\\w+)\n\n[^#\\s]");

    private static List<JsonNode> alerts() throws IOException {
        JsonNode file = Page.yaml(ROOT.resolve("distribution/monitoring/alerts.yaml"));
        List<JsonNode> alerts = new ArrayList<>();
        file.required("groups").forEach(group -> group.required("rules").forEach(alerts::add));
        return alerts;
    }

    private static String name(JsonNode alert) {
        return alert.required("alert").asText();
    }

    @Test
    void the_runbook_has_exactly_one_entry_for_each_alert() throws IOException {
        assertThat(ENTRY.matcher(Files.readString(ROOT.resolve(PAGE))).results().map(entry -> entry.group(1)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        alerts().stream().map(RunbookTest::name).toList());
    }

    @Test
    void each_alert_links_to_its_entry() throws IOException {
        assertThat(alerts())
                .isNotEmpty()
                .allSatisfy(
                        alert -> assertThat(alert.at("/annotations/runbook_url").asText())
                                .as("runbook_url of %s", name(alert))
                                .endsWith("/" + PAGE + "#" + name(alert).toLowerCase(Locale.ROOT)));
    }
}
