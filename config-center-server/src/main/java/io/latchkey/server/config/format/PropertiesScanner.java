package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.PropertyParser.Document;
import io.latchkey.server.config.format.PropertyParser.Shape;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Scans a well-formed properties file. Unlike {@link java.util.Properties}, retains order, duplicates and line numbers,
 * and supports the documents and lists of Spring Boot.
 */
final class PropertiesScanner {
    private static final Pattern DIVIDER = Pattern.compile("[#!]---[ \\t]*");
    private static final String BLANKS = " \t\f";
    private static final String SEPARATORS = "=:";

    private final List<Document> documents = new ArrayList<>();
    private final List<Property> properties = new ArrayList<>();
    private boolean lastHadSeparator;

    private PropertiesScanner() {}

    static List<Document> parse(String text) {
        PropertiesScanner scanner = new PropertiesScanner();
        scanner.scan(text.lines().iterator());
        return scanner.documents;
    }

    /**
     * As in Spring Boot, {@code #---} is an ordinary comment if it directly follows a comment with the same prefix, or
     * if another comment follows it before any property that has a name.
     */
    private void scan(Iterator<String> lines) {
        StringBuilder entry = new StringBuilder();
        int entryLine = 0;
        boolean divided = false;
        char commentPrefix = 0;
        for (int number = 1; lines.hasNext(); number++) {
            String indented = lines.next();
            String line = indented.substring(skipBlanks(indented, 0));
            if (entry.isEmpty() && (line.startsWith("#") || line.startsWith("!"))) {
                divided = line.charAt(0) != commentPrefix
                        && DIVIDER.matcher(indented).matches();
                commentPrefix = divided ? commentPrefix : line.charAt(0);
                continue;
            }
            commentPrefix = 0;
            entryLine = entry.isEmpty() ? number : entryLine;
            boolean continued = isContinued(line);
            entry.append(line, 0, line.length() - (continued ? 1 : 0));
            if (!entry.isEmpty() && (!continued || !lines.hasNext())) {
                if (divided && SEPARATORS.indexOf(entry.charAt(0)) < 0) {
                    endDocument();
                    divided = false;
                }
                addEntry(entry.toString(), entryLine);
                entry.setLength(0);
            }
        }
        endDocument();
    }

    private void endDocument() {
        documents.add(
                new Document(properties.size() == 1 && !lastHadSeparator ? Shape.SCALAR : Shape.MAPPING, properties));
        properties.clear();
    }

    private void addEntry(String entry, int line) {
        int end = find(entry, 0, BLANKS + SEPARATORS);
        int next = skipBlanks(entry, end);
        lastHadSeparator = next < entry.length() && SEPARATORS.indexOf(entry.charAt(next)) >= 0;
        String name = unescape(entry.substring(0, end));
        int start = lastHadSeparator ? skipBlanks(entry, next + 1) : next;
        if (!name.endsWith("[]")) {
            add(name, unescape(entry.substring(start)), line);
            return;
        }
        // Spring Boot expands hosts[]=a, b to hosts[0] and hosts[1].
        int index = 0;
        do {
            int comma = find(entry, start, ",");
            add(
                    name.substring(0, name.length() - 1) + index++ + "]",
                    unescape(entry.substring(skipBlanks(entry, start), comma)),
                    line);
            start = comma + 1;
        } while (start < entry.length());
    }

    /** Returns the position of the first of these characters that is not escaped, or the end. */
    private static int find(String entry, int from, String characters) {
        int index = from;
        while (index < entry.length() && characters.indexOf(entry.charAt(index)) < 0) {
            index += entry.charAt(index) == '\\' ? 2 : 1;
        }
        return index;
    }

    private void add(String name, String value, int line) {
        ExpansionBudget.chargeEntry(name, value);
        properties.add(new Property(name, value, value, line));
    }

    private static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static int skipBlanks(String text, int from) {
        int index = from;
        while (index < text.length() && BLANKS.indexOf(text.charAt(index)) >= 0) {
            index++;
        }
        return index;
    }

    private static String unescape(String text) {
        StringBuilder plain = new StringBuilder();
        int from = 0;
        for (int slash = text.indexOf('\\'); slash >= 0; slash = text.indexOf('\\', from)) {
            char escape = text.charAt(slash + 1);
            plain.append(text, from, slash);
            from = slash + (escape == 'u' ? 6 : 2);
            plain.append(
                    switch (escape) {
                        case 'u' -> (char) Integer.parseInt(text, slash + 2, from, 16);
                        case 't' -> '\t';
                        case 'n' -> '\n';
                        case 'r' -> '\r';
                        case 'f' -> '\f';
                        default -> escape;
                    });
        }
        return plain.append(text, from, text.length()).toString();
    }
}
