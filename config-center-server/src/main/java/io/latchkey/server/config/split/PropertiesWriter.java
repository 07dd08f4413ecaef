package io.latchkey.server.config.split;

import java.util.HexFormat;
import java.util.Map;

/** Writes a properties file. Names and values are ASCII, because readers assume either ISO 8859-1 or UTF-8. */
final class PropertiesWriter {
    private PropertiesWriter() {}

    static String write(Map<String, String> properties, Map<String, String> comments) {
        StringBuilder file = new StringBuilder();
        properties.forEach((name, value) -> {
            file.append(Comments.line(comments.get(name)));
            escape(name, "\\ =:#!", file);
            file.append(value.startsWith(" ") ? "=\\" : "=");
            escape(value, "\\", file);
            file.append('\n');
        });
        return file.toString();
    }

    private static void escape(String text, String special, StringBuilder file) {
        FileText.chargeOutput(text, '~');
        text.chars().forEach(c -> {
            if (c == '\n') {
                file.append("\\n");
            } else if (c < ' ' || c > '~') {
                file.append("\\u").append(HexFormat.of().toHexDigits((char) c));
            } else {
                file.append(special.indexOf(c) < 0 ? "" : "\\").append((char) c);
            }
        });
    }
}
