package io.latchkey.testing.architecture.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** Builds a generated Markdown page. */
final class Page {
    private final StringBuilder text = new StringBuilder();

    Page(String title, String source) {
        block("# " + title);
        block("<!-- Generated from " + source + " by ReferencePagesTest. Do not edit; see CONTRIBUTING.md. -->");
    }

    static JsonNode yaml(Path file) throws IOException {
        Object parsed = new Yaml().load(Files.readString(file));
        return new ObjectMapper().valueToTree(parsed);
    }

    /** Joins the lines of a text and escapes what Markdown would interpret outside code spans. */
    static String prose(String plain) {
        String[] parts = plain.strip().replaceAll("\\s+", " ").split("`", -1);
        for (int i = 0; i < parts.length; i += 2) {
            parts[i] = parts[i].replaceAll("[\\\\<*$~]", "\\\\$0");
        }
        return String.join("`", parts);
    }

    static String code(String literal) {
        return "`" + literal + "`";
    }

    void block(String markdown) {
        text.append(text.isEmpty() ? "" : "\n").append(markdown.strip()).append('\n');
    }

    void preformatted(String content) {
        block("```text\n" + content.stripTrailing() + "\n```");
    }

    /** Adds a table, unless it has no rows. */
    void table(List<String> header, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            block(Stream.concat(Stream.of(header, Collections.nCopies(header.size(), "---")), rows.stream())
                    .map(Page::row)
                    .collect(Collectors.joining("\n")));
        }
    }

    private static String row(List<String> cells) {
        return cells.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |"));
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
