package io.latchkey.server.config.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import io.latchkey.protocol.StrictText;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.common.NotTextException;
import io.latchkey.server.common.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a value is well-formed in a format. Time and memory are bounded by the input size, regardless of content.
 * A fault never quotes a value.
 */
public final class SyntaxValidator {
    /** The text, and the buffers of its decoder and parser. */
    private static final int TEXT_COPIES = 4;

    /** A name that is retained to detect duplicates, or in the symbol table of the XML parser. */
    private static final int NAME_BYTES = 96;

    private SyntaxValidator() {}

    /** Returns null if the value is well-formed. A value that exceeds the {@link ExpansionBudget} has a fault. */
    public static @Nullable SyntaxFault fault(ValueFormat format, byte[] value) {
        try {
            return faultWithinBudget(format, value);
        } catch (ExpansionBudget.ExceededException e) {
            return SyntaxFault.at(1, 1, String.valueOf(e.getMessage()));
        }
    }

    /** @throws ExpansionBudget.ExceededException if the check needs too much memory */
    static @Nullable SyntaxFault faultWithinBudget(ValueFormat format, byte[] value) {
        return ExpansionBudget.<Optional<SyntaxFault>, RuntimeException>temporary(
                        () -> ExpansionBudget.document(() -> Optional.ofNullable(check(format, value))))
                .orElse(null);
    }

    private static @Nullable SyntaxFault check(ValueFormat format, byte[] value) {
        ExpansionBudget.charge((long) TEXT_COPIES * value.length);
        if (format == ValueFormat.ANY) {
            return null;
        } else if (format == ValueFormat.XML) {
            return XmlSyntax.fault(value); // XML may declare its own encoding.
        }
        Charset charset = TextFile.charset(value);
        if (!charset.equals(StandardCharsets.UTF_8)) { // Documents are served byte for byte.
            return SyntaxFault.at(1, 1, "the text is " + charset + "; save it as UTF-8");
        }
        String text;
        try {
            text = TextFile.decode(value);
        } catch (NotTextException e) {
            return SyntaxFault.at(e.line(), e.column(), e.reason());
        }
        return switch (format) {
            case PROPERTIES -> PropertiesSyntax.fault(text);
            case YAML -> yamlFault(text);
            case JSON -> JsonSyntax.fault(text);
            case TOML -> TomlSyntax.fault(text);
            default -> null;
        };
    }

    /** Returns the text of a value as the client libraries decode it, or null if it is binary. */
    public static @Nullable String text(byte[] value) {
        return StrictText.unicode(value);
    }

    private static @Nullable SyntaxFault yamlFault(String text) {
        try {
            YamlParser.parse(text);
            return null;
        } catch (MalformedValueException e) {
            return e.fault();
        }
    }

    /** Java's parser accepts almost anything. It rejects a malformed {@code \\u} escape, but without a location. */
    private static final class PropertiesSyntax {
        /** Matches an escape. {@code \\u} must be followed by four hexadecimal digits. */
        private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9a-fA-F]{4})?|.)", Pattern.DOTALL);

        private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t\\f]*[#!].*$");

        private PropertiesSyntax() {}

        static @Nullable SyntaxFault fault(String text) {
            try {
                // Java retains every property, and a line can be as short as its name.
                DocumentTrees.charge(ValueFormat.PROPERTIES, text);
                new Properties().load(new StringReader(text));
                return null;
            } catch (IllegalArgumentException e) {
                return SyntaxFault.at(text, place(text), "\\u must be followed by four hexadecimal digits");
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the text from memory", e);
            }
        }

        private static int place(String text) {
            // Blank out comments, preserving positions.
            String code = COMMENT.matcher(text)
                    .replaceAll(comment -> " ".repeat(comment.group().length()));
            Matcher escape = ESCAPE.matcher(code);
            while (escape.find()) {
                if (code.startsWith("u", escape.start() + 1) && escape.group(1) == null) {
                    return escape.start();
                }
            }
            return 0;
        }
    }

    /**
     * Checks that XML is well-formed. A DOCTYPE is allowed, because many Java configuration files have one, but no
     * external resource is read and no entity is expanded.
     */
    private static final class XmlSyntax {
        private static final int DEPTH_MAX = 1_000;

        private XmlSyntax() {}

        static @Nullable SyntaxFault fault(byte[] value) {
            XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
            factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
            factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
            factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
            // The JDK's defaults would reject ordinary values, such as one nested 101 levels deep. 0 is unlimited.
            factory.setProperty("jdk.xml.maxElementDepth", 0);
            factory.setProperty("jdk.xml.elementAttributeLimit", 10_000);
            factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
            factory.setProperty("jdk.xml.totalEntitySizeLimit", 50_000_000);
            try {
                XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(value));
                int depth = 0;
                while (xml.hasNext()) {
                    int event = xml.next();
                    if (event == XMLStreamReader.START_ELEMENT) {
                        ExpansionBudget.charge(NAME_BYTES * (1L + xml.getAttributeCount() + xml.getNamespaceCount()));
                    }
                    depth += event == XMLStreamReader.START_ELEMENT ? 1 : event == XMLStreamReader.END_ELEMENT ? -1 : 0;
                    if (depth > DEPTH_MAX) {
                        return SyntaxFault.at(
                                xml.getLocation().getLineNumber(),
                                xml.getLocation().getColumnNumber(),
                                "elements must not be nested more than " + DEPTH_MAX + " levels deep");
                    }
                }
                return null;
            } catch (XMLStreamException e) {
                String reason = ParserMessages.reason(e.getMessage());
                return e.getLocation() == null
                        ? SyntaxFault.at(1, 1, reason)
                        : SyntaxFault.at(
                                e.getLocation().getLineNumber(), e.getLocation().getColumnNumber(), reason);
            }
        }
    }

    /** Checks TOML 1.0. */
    static final class TomlSyntax {
        static final ObjectReader TOML = new TomlMapper().reader();

        private TomlSyntax() {}

        static @Nullable SyntaxFault fault(String text) {
            DocumentTrees.charge(ValueFormat.TOML, text);
            try {
                TOML.readTree(text);
                return null;
            } catch (JsonProcessingException e) {
                return JsonSyntax.fault(e);
            }
        }
    }

    /** Checks a single JSON value without duplicate keys. */
    private static final class JsonSyntax {
        private static final JsonFactory JSON = JsonFactory.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();

        private JsonSyntax() {}

        static @Nullable SyntaxFault fault(String text) {
            try (JsonParser json = JSON.createParser(text)) {
                return fault(json, text);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the text from memory", e);
            }
        }

        private static @Nullable SyntaxFault fault(JsonParser json, String text) throws IOException {
            try {
                int depth = 0;
                boolean ended = false;
                for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                    if (ended) {
                        return at(json.currentTokenLocation(), "unexpected content after the end of the document");
                    }
                    ExpansionBudget.charge(token == JsonToken.FIELD_NAME ? NAME_BYTES : 0);
                    depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
                    ended = depth == 0;
                }
                return ended ? null : SyntaxFault.at(text, text.length(), "expected a JSON value");
            } catch (StreamConstraintsException e) {
                return at(json.currentLocation(), fault(e).message()); // The exception has no location.
            } catch (JsonProcessingException e) {
                return fault(e);
            }
        }

        /** Converts a Jackson error, including those of its parsers for other formats. */
        static SyntaxFault fault(JsonProcessingException e) {
            JsonLocation place = e.getLocation();
            String reason = ParserMessages.reason(e.getOriginalMessage());
            return place == null ? SyntaxFault.at(1, 1, reason) : at(place, reason);
        }

        private static SyntaxFault at(JsonLocation place, String reason) {
            return SyntaxFault.at(place.getLineNr(), place.getColumnNr(), reason);
        }
    }
}
