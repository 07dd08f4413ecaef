package io.latchkey.server.config.split;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;

/** Writes properties as nested JSON. */
final class JsonWriter {
    private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");
    private static final DefaultPrettyPrinter LAYOUT = new DefaultPrettyPrinter(
                    Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER))
            .withObjectIndenter(INDENTER)
            .withArrayIndenter(INDENTER);

    private JsonWriter() {}

    static String write(Map<String, String> properties) {
        StringWriter file = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(file)) {
            write(PropertyNode.of(properties), json.setPrettyPrinter(LAYOUT.createInstance()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the text to memory", e);
        }
        return file.append('\n').toString();
    }

    private static void write(PropertyNode node, JsonGenerator json) throws IOException {
        if (node.isTyped()) {
            json.writeRawValue(node.value());
        } else if (node.property() != null) {
            FileText.chargeOutput(node.value(), Character.MAX_VALUE);
            json.writeString(node.value());
        } else if (node.items().isEmpty()) {
            json.writeStartObject();
            for (Map.Entry<String, PropertyNode> child : node.children().entrySet()) {
                FileText.chargeOutput(child.getKey(), Character.MAX_VALUE);
                json.writeFieldName(child.getKey());
                write(child.getValue(), json);
            }
            json.writeEndObject();
        } else {
            json.writeStartArray();
            for (PropertyNode item : node.items()) {
                write(item, json);
            }
            json.writeEndArray();
        }
    }
}
