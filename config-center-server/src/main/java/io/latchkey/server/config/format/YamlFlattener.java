package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.PropertyParser.Document;
import io.latchkey.server.config.format.PropertyParser.Shape;
import io.latchkey.server.config.format.YamlNode.Child;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Flattens YAML into the properties that Spring Boot reads. An empty mapping has no property, as in Spring Boot 3. Later
 * versions read it as an empty string, which Spring Boot 3 cannot bind to a map.
 */
final class YamlFlattener {
    private YamlFlattener() {}

    static List<Document> parse(String text) throws MalformedValueException {
        List<Document> documents = ExpansionBudget.temporary(() -> flatten(YamlParser.parse(text)));
        for (Document document : documents) {
            document.properties().forEach(each -> ExpansionBudget.chargeEntry(each.name(), each.literal()));
        }
        return documents;
    }

    private static List<Document> flatten(List<Child> roots) {
        List<Document> documents = new ArrayList<>();
        for (Child root : roots) {
            if (!root.node().isEmpty()) {
                List<Property> properties = new ArrayList<>();
                add(root.node().shape() == Shape.MAPPING ? "" : PropertyParser.ROOT, root, properties);
                documents.add(new Document(root.node().shape(), properties));
            }
        }
        return documents;
    }

    private static void add(String path, Child child, List<Property> properties) {
        YamlNode node = child.node();
        if (node.shape() == Shape.SCALAR || node.isEmpty()) {
            ExpansionBudget.chargeEntry(path, node.literal());
            properties.add(
                    new Property(path, Objects.requireNonNullElse(node.value(), ""), node.literal(), child.line()));
            return;
        }
        ExpansionBudget.charge(ExpansionBudget.bytes(path));
        for (int i = 0; i < node.children().size(); i++) {
            Child each = node.children().get(i);
            String key = each.stringKey() ? each.key() : "[" + each.key() + "]";
            add(PropertyParser.childName(path, node.shape() == Shape.MAPPING ? key : "[" + i + "]"), each, properties);
        }
    }
}
