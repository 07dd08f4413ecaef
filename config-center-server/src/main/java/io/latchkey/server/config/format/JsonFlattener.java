package io.latchkey.server.config.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.PropertyParser.Document;
import io.latchkey.server.config.format.PropertyParser.Shape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Flattens well-formed JSON, whose depth the syntax check has bounded. Numbers retain their text. */
final class JsonFlattener {
    private static final JsonFactory JSON = new JsonFactory();

    private final List<Property> properties = new ArrayList<>();
    private final JsonParser json;

    private JsonFlattener(JsonParser json) {
        this.json = json;
    }

    static Document parse(String text) {
        try (JsonParser json = JSON.createParser(text)) {
            JsonToken first = json.nextToken();
            Shape shape = first.isScalarValue()
                    ? Shape.SCALAR
                    : first == JsonToken.START_OBJECT ? Shape.MAPPING : Shape.SEQUENCE;
            JsonFlattener document = new JsonFlattener(json);
            document.add(shape == Shape.MAPPING ? "" : PropertyParser.ROOT, document.line());
            return new Document(shape, document.properties);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the text from memory", e);
        }
    }

    private void add(String path, int line) throws IOException {
        ExpansionBudget.chargeEntry(path, json.currentToken().isScalarValue() ? json.getText() : "");
        if (json.hasToken(JsonToken.START_OBJECT)) {
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String name = PropertyParser.childName(path, json.currentName());
                int nameLine = line();
                json.nextToken();
                add(name, nameLine);
            }
        } else if (json.hasToken(JsonToken.START_ARRAY)) {
            int items = 0;
            for (; json.nextToken() != JsonToken.END_ARRAY; items++) {
                add(path + "[" + items + "]", line());
            }
            if (items == 0) {
                properties.add(new Property(path, "", "", line));
            }
        } else {
            String literal = json.getText();
            properties.add(new Property(path, json.hasToken(JsonToken.VALUE_NULL) ? "" : literal, literal, line));
        }
    }

    private int line() {
        return json.currentTokenLocation().getLineNr();
    }
}
