package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.PropertyParser.Shape;
import io.latchkey.server.config.format.YamlNode.Child;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Parses YAML as Spring Boot does, and rejects what Spring Boot cannot load. SnakeYAML parses the text and converts the
 * scalars. Its own tree is not used, because it needs several times the memory and cannot be charged to the {@link
 * ExpansionBudget}.
 */
final class YamlParser {
    /** The most values that the aliases of a document may add. */
    private static final int ALIASED_MAX = 100_000;

    private static final int ALIASED_DEPTH_MAX = 250;

    /** SnakeYAML's limit for a number without a tag. The conversion takes quadratic time. */
    private static final int NUMBER_LENGTH_MAX = 1_024;

    private static final int NODE_BYTES = 64;
    private static final int CHILD_BYTES = 48;
    private static final int KEY_INDEX_BYTES = 160;
    private static final Resolver RESOLVER = new Resolver();
    private static final String BAD_TAG = "unknown or misplaced tag; quote a value that starts with ! or is <<";

    /** Stands for the key {@code <<}. */
    private static final YamlNode MERGE = new YamlNode(Shape.SCALAR, Tag.MERGE, "<<", List.of());

    /** Receives each scalar that has neither quotes nor a tag. */
    interface PlainScalars {
        void accept(YamlNode scalar, int line, int column);
    }

    private final LoaderOptions options = new LoaderOptions();
    private final ScalarConstructor scalars = new ScalarConstructor(options);
    private final Map<String, YamlNode> anchors = new HashMap<>();
    private final PlainScalars listener;
    private final Parser events;

    /** The positions of characters such as U+2028, which end a line for SnakeYAML but not for editors. */
    private final int[] extraLineBreaks;

    private int visitsLeft;

    private YamlParser(String text, PlainScalars listener) {
        options.setCodePointLimit(Integer.MAX_VALUE);
        this.listener = listener;
        this.events = new ParserImpl(new StreamReader(text), options);
        int[] characters = text.codePoints().toArray();
        this.extraLineBreaks = IntStream.range(0, characters.length)
                .filter(i -> "\u0085\u2028\u2029".indexOf(characters[i]) >= 0)
                .toArray();
    }

    /** Returns the documents, including empty ones. */
    static List<Child> parse(String text) throws MalformedValueException {
        return parse(text, (scalar, line, column) -> {});
    }

    static List<Child> parse(String text, PlainScalars listener) throws MalformedValueException {
        YamlParser parser = new YamlParser(text, listener);
        try {
            return parser.documents();
        } catch (MarkedYAMLException e) {
            throw parser.malformed(e.getProblemMark(), ParserMessages.reason(e.getProblem()));
        } catch (ReaderException e) {
            throw new MalformedValueException(SyntaxFault.at(
                    text,
                    text.indexOf(e.getCodePoint()),
                    "the character U+%04X is not allowed".formatted(e.getCodePoint())));
        } catch (YAMLException | IllegalArgumentException e) {
            throw new MalformedValueException(1, ParserMessages.reason(e.getMessage()));
        }
    }

    private List<Child> documents() throws MalformedValueException {
        List<Child> documents = new ArrayList<>();
        while (!events.checkEvent(Event.ID.StreamEnd)) {
            if (events.getEvent().is(Event.ID.DocumentStart)) {
                anchors.clear();
                visitsLeft = ALIASED_MAX;
                Child document = item(0);
                checkExpanded(document, false, 0);
                documents.add(document);
            }
        }
        return documents;
    }

    private Child item(int depth) throws MalformedValueException {
        ExpansionBudget.charge(CHILD_BYTES);
        return new Child("", true, line(events.peekEvent().getStartMark()), node(depth));
    }

    private YamlNode node(int depth) throws MalformedValueException {
        NodeEvent event = (NodeEvent) events.getEvent();
        visitsLeft++;
        if (event instanceof AliasEvent) {
            YamlNode target = anchors.get(event.getAnchor());
            if (target == null) {
                throw malformed(
                        event.getStartMark(),
                        "undefined alias; define its anchor first, or quote a value that starts with *");
            }
            return target;
        } else if (depth > options.getNestingDepthLimit()) {
            throw malformed(
                    event.getStartMark(),
                    "the document must not be nested more than " + options.getNestingDepthLimit() + " levels deep");
        }
        ExpansionBudget.charge(NODE_BYTES);
        anchors.remove(event.getAnchor()); // A collection cannot contain itself.
        YamlNode node =
                event instanceof ScalarEvent scalar ? scalar(scalar) : collection((CollectionStartEvent) event, depth);
        if (event.getAnchor() != null) {
            ExpansionBudget.chargeEntry(event.getAnchor(), "");
            anchors.putIfAbsent(event.getAnchor(), node); // A nested node may have redefined the anchor.
        }
        return node;
    }

    private YamlNode scalar(ScalarEvent event) throws MalformedValueException {
        String literal = event.getValue();
        Mark start = event.getStartMark();
        Tag tag = isTagged(event.getTag())
                ? new Tag(event.getTag())
                : RESOLVER.resolve(NodeId.scalar, literal, event.getImplicit().canOmitTagInPlainScalar());
        if (tag.equals(Tag.MERGE)) {
            return MERGE;
        } else if (!Tag.standardTags.contains(tag)) {
            throw malformed(start, BAD_TAG);
        } else if (tag.equals(Tag.INT) && literal.length() > NUMBER_LENGTH_MAX) {
            throw malformed(start, "a number must not exceed " + NUMBER_LENGTH_MAX + " characters");
        }
        Object value;
        try {
            // Spring Boot detects no dates.
            value = tag.equals(Tag.TIMESTAMP) && !isTagged(event.getTag()) ? literal : scalars.construct(tag, event);
        } catch (YAMLException | IllegalArgumentException | ClassCastException e) {
            throw malformed(start, "a value does not match its tag or type; quote it");
        }
        boolean typed = value == null || value instanceof Number || value instanceof Boolean;
        YamlNode node = new YamlNode(Shape.SCALAR, typed ? value : literal, literal, List.of());
        if (event.isPlain() && event.getTag() == null) {
            listener.accept(node, line(start), start.getColumn() + 1);
        }
        return node;
    }

    private YamlNode collection(CollectionStartEvent start, int depth) throws MalformedValueException {
        boolean mapping = start.is(Event.ID.MappingStart);
        List<Child> children = mapping ? entries(depth + 1) : items(depth + 1);
        events.getEvent();
        Tag usual = mapping ? Tag.MAP : Tag.SEQ;
        Tag tag = isTagged(start.getTag()) ? new Tag(start.getTag()) : usual;
        if (tag.equals(usual)) {
            return YamlNode.collection(mapping ? Shape.MAPPING : Shape.SEQUENCE, children);
        } else if (mapping && tag.equals(Tag.SET)) {
            return YamlNode.collection(
                    Shape.SEQUENCE, children.stream().map(YamlParser::keyAsItem).toList());
        } else if (!mapping && tag.equals(Tag.OMAP) && children.stream().allMatch(YamlParser::isPair)) {
            return YamlNode.collection(
                    Shape.MAPPING,
                    children.stream().map(pair -> pair.node().children().get(0)).toList());
        }
        throw malformed(start.getStartMark(), BAD_TAG);
    }

    private static boolean isTagged(@Nullable String tag) {
        return tag != null && !tag.equals("!");
    }

    private static Child keyAsItem(Child entry) {
        return new Child("", true, entry.line(), new YamlNode(Shape.SCALAR, entry.key(), entry.key(), List.of()));
    }

    private static boolean isPair(Child item) {
        return item.node().shape() == Shape.MAPPING && item.node().children().size() == 1;
    }

    private List<Child> items(int depth) throws MalformedValueException {
        List<Child> items = new ArrayList<>();
        while (!events.checkEvent(Event.ID.SequenceEnd)) {
            items.add(item(depth));
        }
        return List.copyOf(items);
    }

    /** An entry that overrides a merged one takes its position. */
    private List<Child> entries(int depth) throws MalformedValueException {
        Map<String, Child> entries = new LinkedHashMap<>();
        Set<String> own = new HashSet<>();
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            Mark start = events.peekEvent().getStartMark();
            YamlNode key = node(depth);
            YamlNode value = node(depth);
            if (Tag.MERGE.equals(key.value())) {
                merge(value, entries, start);
                continue;
            }
            ExpansionBudget.charge(CHILD_BYTES + KEY_INDEX_BYTES);
            boolean string = key.value() instanceof String || (key.shape() == Shape.SEQUENCE && key.isEmpty());
            String text = key.shape() == Shape.SCALAR ? String.valueOf(key.value()) : keyText(key, line(start), 0);
            Child entry = new Child(text, string, line(start), value);
            if (!own.add(identity(entry))) {
                throw malformed(start, "duplicate key '" + text + "'");
            }
            entries.put(identity(entry), entry);
        }
        ExpansionBudget.release((long) KEY_INDEX_BYTES * own.size());
        return List.copyOf(entries.values());
    }

    /** {@code 1} and {@code "1"} are different keys. */
    private static String identity(Child entry) {
        ExpansionBudget.chargeBriefly(entry.key().length());
        return entry.stringKey() ? "\"" + entry.key() : entry.key();
    }

    private void merge(YamlNode from, Map<String, Child> entries, Mark start) throws MalformedValueException {
        List<YamlNode> sources = from.shape() == Shape.SEQUENCE
                ? from.children().stream().map(Child::node).toList()
                : List.of(from);
        for (YamlNode source : sources) {
            if (source.shape() != Shape.MAPPING) {
                throw malformed(start, "<< must be followed by a mapping or a list of mappings");
            }
            ExpansionBudget.charge(CHILD_BYTES);
            for (Child entry : source.children()) {
                ExpansionBudget.charge(CHILD_BYTES + entry.key().length());
                entries.putIfAbsent(identity(entry), entry);
            }
        }
    }

    /** Returns a collection as Java prints it, which is how Spring Boot names an unquoted key such as {@code [/**]}. */
    private String keyText(YamlNode node, int line, int depth) throws MalformedValueException {
        visit(node, line, depth);
        if (node.shape() == Shape.SCALAR || node.isEmpty()) {
            return Objects.toString(node.value(), "");
        }
        boolean mapping = node.shape() == Shape.MAPPING;
        StringJoiner text = new StringJoiner(", ", mapping ? "{" : "[", mapping ? "}" : "]");
        for (Child child : node.children()) {
            String part = (mapping ? child.key() + "=" : "") + keyText(child.node(), line, depth + 1);
            ExpansionBudget.chargeEntry(part, part);
            text.add(part);
        }
        return text.toString();
    }

    /** Spring Boot converts keys to strings only outside of lists. */
    private void checkExpanded(Child child, boolean inList, int depth) throws MalformedValueException {
        visit(child.node(), child.line(), depth);
        if (inList && !child.stringKey()) {
            throw new MalformedValueException(child.line(), "a key within a list must be a string; quote it");
        }
        for (Child each : child.node().children()) {
            checkExpanded(each, inList || child.node().shape() == Shape.SEQUENCE, depth + 1);
        }
    }

    private void visit(YamlNode node, int line, int depth) throws MalformedValueException {
        if (Tag.MERGE.equals(node.value())) {
            throw new MalformedValueException(line, BAD_TAG);
        } else if (--visitsLeft < 0 || depth > ALIASED_DEPTH_MAX) {
            throw new MalformedValueException(
                    line,
                    "aliases must not add more than " + ALIASED_MAX + " values to a document, or nest it more than "
                            + ALIASED_DEPTH_MAX + " levels deep");
        }
    }

    private int line(Mark mark) {
        int found = Arrays.binarySearch(extraLineBreaks, mark.getIndex());
        return mark.getLine() + 1 - (found < 0 ? -found - 1 : found);
    }

    private MalformedValueException malformed(Mark mark, String reason) {
        return new MalformedValueException(SyntaxFault.at(line(mark), mark.getColumn() + 1, reason));
    }

    /** Exposes SnakeYAML's conversion of a single scalar. */
    private static final class ScalarConstructor extends SafeConstructor {
        ScalarConstructor(LoaderOptions options) {
            super(options);
        }

        @Nullable
        Object construct(Tag tag, ScalarEvent event) {
            return constructDocument(new ScalarNode(tag, event.getValue(), null, null, event.getScalarStyle()));
        }
    }
}
