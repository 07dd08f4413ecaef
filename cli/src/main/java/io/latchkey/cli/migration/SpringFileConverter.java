package io.latchkey.cli.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.compat.common.MalformedFileException;
import io.latchkey.protocol.StrictText;
import io.latchkey.server.config.format.MalformedValueException;
import io.latchkey.server.config.format.Property;
import io.latchkey.server.config.format.PropertyParser;
import io.latchkey.server.config.format.ValueFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the encodings and the legacy profile syntax that config servers read, but Latchkey's clients do not. */
final class SpringFileConverter {
    private static final Pattern LEGACY_NAME = Pattern.compile("spring\\.profiles(\\[\\d+])?");
    private static final Pattern LEGACY_KEY = Pattern.compile("^(\\uFEFF?\\s*(?:spring\\.)?)profiles(?=\\s*[:=\\[])");
    private static final Pattern AFTER_LINE = Pattern.compile("(?<=\\n)|(?<=\\r)(?!\\n)");

    private SpringFileConverter() {}

    /** @param notes receives each conversion */
    static String convert(String path, byte[] content, Consumer<String> notes)
            throws MalformedFileException, MalformedValueException {
        ValueFormat format = path.endsWith(".properties") ? ValueFormat.PROPERTIES : ValueFormat.YAML;
        String text = decode(format, content, note -> notes.accept(path + ": " + note));
        if (text.indexOf('\0') >= 0) {
            throw new MalformedFileException("the file contains NUL characters; save it as UTF-8");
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

    private static String decode(ValueFormat format, byte[] content, Consumer<String> notes)
            throws MalformedFileException {
        String utf8 = StrictText.utf8(content);
        if (utf8 != null) {
            return utf8;
        }
        String latin1 = new String(content, ISO_8859_1);
        if (latin1.startsWith("\u00ff\u00fe") || latin1.startsWith("\u00fe\u00ff")) {
            notes.accept("converted from UTF-16 to UTF-8");
            return new String(content, UTF_16);
        } else if (format == ValueFormat.PROPERTIES) {
            notes.accept("converted from ISO 8859-1, which the config server assumes, to UTF-8");
            return latin1;
        }
        throw new MalformedFileException("the file must be encoded in UTF-8");
    }
}
