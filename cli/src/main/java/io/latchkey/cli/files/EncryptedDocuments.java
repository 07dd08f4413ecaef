package io.latchkey.cli.files;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigCipher;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

/**
 * Replaces the encrypted values inside YAML, JSON and properties documents with their escaped plaintext. All other text
 * is preserved.
 */
final class EncryptedDocuments {
    /** A comment, or a logical line with its continuation lines. */
    private static final Pattern PROPERTIES_LINE =
            Pattern.compile("(?s)[ \\t\\f]*+[#!][^\\r\\n]*+|(?:[^\\\\\\r\\n]++|\\\\\\r\\n|\\\\.)++");

    /** An encrypted value, and the offsets of its source text including quotes. */
    private record Span(int start, int end, String value) {}

    private EncryptedDocuments() {}

    /**
     * @param key selects the format by its extension; text in other formats is returned unchanged
     * @throws IllegalArgumentException if the document is malformed or a value cannot be decrypted
     */
    static String decrypt(String key, String text, ConfigCipher cipher) {
        if (!text.contains(AesCipher.PREFIX)) {
            return text;
        }
        return switch (key.substring(Math.max(0, key.lastIndexOf('.'))).toLowerCase(Locale.ROOT)) {
            case ".yaml", ".yml" -> replace(text, inYaml(text), cipher, EncryptedDocuments::quote);
            case ".json" -> replace(text, inJson(text), cipher, EncryptedDocuments::quote);
            case ".properties" -> replace(text, inProperties(text), cipher, EncryptedDocuments::escapeProperty);
            default -> text;
        };
    }

    private static String replace(String text, List<Span> spans, ConfigCipher cipher, UnaryOperator<String> escape) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (Span span : spans) {
            String plaintext = cipher.decrypt(span.value().substring(AesCipher.PREFIX.length()));
            result.append(text, copied, span.start()).append(escape.apply(plaintext));
            copied = span.end();
        }
        return result.append(text, copied, text.length()).toString();
    }

    private static List<Span> inYaml(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        List<Span> spans = new ArrayList<>();
        try {
            new Yaml(options)
                    .parse(new StringReader(text))
                    .forEach(event -> {}); // The scanner alone accepts malformed text.
            ScannerImpl tokens = new ScannerImpl(new StreamReader(text), options);
            boolean isName = false;
            while (!tokens.checkToken(Token.ID.StreamEnd)) {
                Token token = tokens.getToken();
                if (!isName
                        && token instanceof ScalarToken scalar
                        && scalar.getValue().startsWith(AesCipher.PREFIX)) {
                    int start = text.offsetByCodePoints(0, token.getStartMark().getIndex());
                    int end = text.offsetByCodePoints(0, token.getEndMark().getIndex());
                    // A block scalar includes its final line breaks.
                    int length = text.substring(start, end).stripTrailing().length();
                    spans.add(new Span(start, start + length, scalar.getValue()));
                }
                isName = token.getTokenId() == Token.ID.Key;
            }
        } catch (YAMLException e) { // Its message quotes the text.
            throw new IllegalArgumentException("the document is not valid YAML; a {cipher} value must be quoted");
        }
        return spans;
    }

    private static List<Span> inJson(String text) {
        JsonFactory factory = JsonFactory.builder()
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                .build();
        List<Span> spans = new ArrayList<>();
        try (JsonParser tokens = factory.createParser(text.toCharArray())) {
            for (JsonToken token = tokens.nextToken(); token != null; token = tokens.nextToken()) {
                if (token == JsonToken.VALUE_STRING && tokens.getText().startsWith(AesCipher.PREFIX)) {
                    int start = (int) tokens.currentTokenLocation().getCharOffset();
                    spans.add(new Span(start, (int) tokens.currentLocation().getCharOffset(), tokens.getText()));
                }
            }
        } catch (IOException e) { // Its message quotes the text.
            throw new IllegalArgumentException("the document is not valid JSON");
        }
        return spans;
    }

    private static List<Span> inProperties(String text) {
        List<Span> spans = new ArrayList<>();
        for (Matcher line = PROPERTIES_LINE.matcher(text); line.find(); ) {
            int offset = line.group().lastIndexOf(AesCipher.PREFIX);
            if (offset < 0) {
                continue;
            }
            Properties property = new Properties();
            try {
                property.load(new StringReader(line.group()));
            } catch (IOException | IllegalArgumentException e) {
                throw new IllegalArgumentException("the document contains a malformed \\u escape", e);
            }
            for (String name : property.stringPropertyNames()) {
                if (property.getProperty(name).startsWith(AesCipher.PREFIX)) {
                    spans.add(new Span(line.start() + offset, line.end(), property.getProperty(name)));
                }
            }
        }
        return spans;
    }

    /** Returns a double-quoted string that is valid in JSON and in YAML 1.1 and 1.2. */
    private static String quote(String plaintext) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < plaintext.length(); i++) {
            char c = plaintext.charAt(i);
            boolean printable = !Character.isISOControl(c) && "\u2028\u2029\uFEFF\uFFFE\uFFFF".indexOf(c) < 0;
            quoted.append(c == '"' ? "\\\"" : escape(c, printable));
        }
        return quoted.append('"').toString();
    }

    /** Returns ASCII, because readers disagree on the encoding of properties files. */
    private static String escapeProperty(String plaintext) {
        StringBuilder escaped = new StringBuilder(plaintext.matches("(?s)[ :=].*") ? "\\" : "");
        for (int i = 0; i < plaintext.length(); i++) {
            char c = plaintext.charAt(i);
            escaped.append(escape(c, c >= ' ' && c <= '~'));
        }
        return escaped.toString();
    }

    private static String escape(char c, boolean printable) {
        return switch (c) {
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            default -> printable ? String.valueOf(c) : String.format("\\u%04x", (int) c);
        };
    }
}
