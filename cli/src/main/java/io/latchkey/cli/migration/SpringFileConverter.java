package io.latchkey.cli.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.server.common.NotTextException;
import io.latchkey.server.common.TextFile;
import io.latchkey.server.config.format.MalformedValueException;
import io.latchkey.server.config.format.Property;
import io.latchkey.server.config.format.PropertyParser;
import io.latchkey.server.config.format.SyntaxFault;
import io.latchkey.server.config.format.ValueFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the encodings and the legacy profile syntax that config servers read, but Latchkey's clients do not. */
final class SpringFileConverter {
    private static final Pattern LEGACY_NAME = Pattern.compile("spring\\.profiles(\\[\\d+])?");
    private static final Pattern LEGACY_KEY = Pattern.compile("^(\\s*(?:spring\\.)?)profiles(?=\\s*[:=\\[])");
    private static final Pattern AFTER_LINE = Pattern.compile("(?<=\\n)|(?<=\\r)(?!\\n)");

    private SpringFileConverter() {}

    /** @param notes receives each conversion */
    static String convert(String path, byte[] content, Consumer<String> notes) throws MalformedValueException {
        ValueFormat format = path.endsWith(".properties") ? ValueFormat.PROPERTIES : ValueFormat.YAML;
        String text;
        try {
            text = TextFile.decode(content);
        } catch (NotTextException e) {
            throw new MalformedValueException(SyntaxFault.at(e.line(), e.column(), e.reason()));
        }
        String[] lines = AFTER_LINE.split(text, -1);
        for (PropertyParser.Document document : PropertyParser.parse(format, text.getBytes(UTF_8))) {
            List<Property> legacy = document.properties().stream()
                    .filter(property -> LEGACY_NAME.matcher(property.name()).matches())
                    .toList();
            String profiles =
                    String.join(",", legacy.stream().map(Property::value).toList());
            // The meaning of a list with a negation depends on the version of Spring Boot, so it is not converted.
            if (!(profiles.contains("!") && profiles.contains(","))) {
                legacy.forEach(property -> renameKey(lines, property.line()));
            }
        }
        String converted = String.join("", lines);
        if (!converted.equals(text)) {
            notes.accept(path + ": replaced spring.profiles with spring.config.activate.on-profile");
        }
        return converted;
    }

    private static void renameKey(String[] lines, int line) {
        int index = Math.min(line, lines.length) - 1;
        while (index > 0 && lines[index].strip().matches("(- .*|#.*)?")) {
            index--; // The key of a list precedes its items.
        }
        Matcher key = LEGACY_KEY.matcher(lines[index]);
        lines[index] = key.replaceFirst("$1config.activate.on-profile");
    }
}
