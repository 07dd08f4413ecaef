package io.latchkey.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.cli.EmbeddedServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DraftBatchTest {
    @Test
    void copied_drafts_form_one_review_request(@TempDir Path dir) throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir, Map.of())) {
            server.runOk("put", "source/a", "1");
            server.runOk("put", "source/b", "2");
            server.runOk("put", "target/old", "3");

            server.runOk("copy", "source", "target", "--draft", "--prune", "-m", "as tested");

            JsonNode drafts = new ObjectMapper()
                    .readTree(server.runOk("drafts", "list", "target", "-o", "json"))
                    .path("drafts");
            assertThat(drafts.findValuesAsText("kind")).containsExactly("PUT", "PUT", "DELETE");
            assertThat(drafts.findValuesAsText("comment")).containsOnly("as tested");
            assertThat(drafts.findValuesAsText("request"))
                    .containsOnly(drafts.get(0).path("request").asText());
        }
    }
}
